package dev.confab.internal.spring.start;

/** The node of an application did not start; the message says why. */
public final class NodeStartException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final NodeMode mode;

    NodeStartException(NodeMode mode, RuntimeException cause) {
        super(
                "the Confab " + (mode == NodeMode.CLIENT ? "client" : "node") + " of this application did not start: "
                        + cause.getMessage(),
                cause);
        this.mode = mode;
    }

    /** {@link NodeMode#NONE} if the failure came before that was decided. */
    public NodeMode mode() {
        return mode;
    }
}
