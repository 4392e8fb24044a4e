package dev.confab.internal.spring.start;

/** The node of an application did not start; the message says why. */
public final class NodeStartException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    NodeStartException(RuntimeException cause) {
        super("the Confab node of this application did not start: " + cause.getMessage(), cause);
    }
}
