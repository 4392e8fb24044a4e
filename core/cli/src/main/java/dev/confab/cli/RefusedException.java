package dev.confab.cli;

/** The command cannot do what was asked, or a person did not agree; nothing was written. */
public final class RefusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public RefusedException(String message) {
        super(message);
    }
}
