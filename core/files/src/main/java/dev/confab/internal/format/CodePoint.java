package dev.confab.internal.format;

import java.util.Locale;

/** Names characters that nobody sees, and finds those that look like a space and are none. */
final class CodePoint {

    /** Editors show them as a space or as nothing, and no reader skips them. */
    static final String FALSE_SPACES =
            "\u00a0\u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a\u200b"
                    + "\u200c\u200d\u200e\u200f\u202f\u205f\u2060\u3000";

    /** Those of them that no text begins or ends with on purpose. */
    static final String NO_BREAK_SPACES = "\u00a0\u2007\u202f";

    private CodePoint() {}

    /** As in {@code U+00A0}. */
    static String name(int codePoint) {
        return String.format(Locale.ROOT, "U+%04X", codePoint);
    }
}
