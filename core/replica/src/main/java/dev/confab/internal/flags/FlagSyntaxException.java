package dev.confab.internal.flags;

/** A mistake in the rules of a flag. The message quotes at most a word of them, and nothing of their lists. */
public final class FlagSyntaxException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    private final int index;

    FlagSyntaxException(int index, String mistake) {
        super("at character " + (index + 1) + ": " + mistake);
        this.index = index;
    }

    /** Where the mistake begins in the text, from 0. */
    public int index() {
        return index;
    }
}
