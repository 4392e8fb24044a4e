package dev.confab.internal.directory;

/** A file of values or rules cannot be used; the message names it and says why. */
public final class UnusableFileException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnusableFileException(String message) {
        super(message);
    }
}
