package dev.confab.internal.flags;

import dev.confab.internal.text.Escapes;

/**
 * A word or a sign of a flag's rules. Immutable.
 *
 * @param text without quotes or braces
 * @param start its first index in the rules; {@code end} is the first after it
 */
record Token(Kind kind, String text, int start, int end) {

    private static final int QUOTED_CHARS_MAX = 40;

    enum Kind {
        WORD,
        QUOTED,
        PLACEHOLDER,
        SIGN,
        END
    }

    boolean isSign(String sign) {
        return kind == Kind.SIGN && text.equals(sign);
    }

    /** In any case of ASCII. Without the second check, a Turkish dotless i would do as well. */
    boolean isKeyword(String keyword) {
        return kind == Kind.WORD
                && text.equalsIgnoreCase(keyword)
                && text.chars().allMatch(c -> c < 0x80);
    }

    boolean isText() {
        return kind == Kind.WORD || kind == Kind.QUOTED;
    }

    /** @param advice empty, or beginning with a semicolon */
    FlagSyntaxException unexpected(String expected, String advice) {
        return mistake("expected " + expected + ", found " + this + advice);
    }

    FlagSyntaxException mistake(String text) {
        return new FlagSyntaxException(start, text);
    }

    /** For messages. */
    @Override
    public String toString() {
        String shown =
                Escapes.line(text.length() > QUOTED_CHARS_MAX ? text.substring(0, QUOTED_CHARS_MAX) + "…" : text);
        return switch (kind) {
            case END -> "the end";
            case PLACEHOLDER -> "${" + shown + "}";
            case WORD, QUOTED, SIGN -> "\"" + shown + "\"";
        };
    }
}
