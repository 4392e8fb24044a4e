package dev.confab.schema;

import dev.confab.internal.schema.RuleSyntaxExceptionAccess;

/** A text that is no rule: correct it at the position that is named. */
public final class RuleSyntaxException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    static {
        RuleSyntaxExceptionAccess.EXCEPTION.register(RuleSyntaxException::new);
    }

    private final int position;
    private final String expected;

    RuleSyntaxException(String text, int position, String expected) {
        super("a rule must have " + expected + " at index " + position + ", was: " + text);
        this.position = position;
        this.expected = expected;
    }

    /** The index of the character at which the text is none. */
    public int position() {
        return position;
    }

    /** What should be there. */
    public String expected() {
        return expected;
    }
}
