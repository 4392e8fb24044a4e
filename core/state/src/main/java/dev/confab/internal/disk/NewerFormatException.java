package dev.confab.internal.disk;

/** A file is in a format of a later release than this one. It was left as it is; the message says which it is and what to do. */
public final class NewerFormatException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    NewerFormatException(String file, int found, int newest) {
        super(file + " has format " + found + ", and this release of Confab reads formats up to " + newest
                + "; start the release that wrote it, or a later one");
    }
}
