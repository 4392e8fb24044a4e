package dev.confab.access;

/** Nothing was written, because the token was refused or could not be verified. The message says why and never holds the token. */
public final class InvalidTokenException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public InvalidTokenException(String message) {
        super(message);
    }
}
