package dev.confab.internal.flags;

import dev.confab.internal.flags.Token.Kind;

/** Splits the rules of a flag into tokens, one at a time. Not thread-safe. */
final class Tokenizer {

    private static final String SIGNS = ";,=!<>%()";

    /** Includes the blanks that editors and chat programs insert. They are listed because the JDK's tables change between releases. */
    private static final String BLANKS = " \t\n\r\f\u00a0\u2007\u2009\u2028\u2029\u202f\u3000\ufeff";

    private static final String OPEN = "${";

    private final String text;
    private int at;

    Tokenizer(String text) {
        this.text = text;
    }

    Token next() {
        while (at < text.length() && BLANKS.indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        if (at == text.length()) {
            return new Token(Kind.END, "", at, at);
        } else if (text.charAt(at) == '"') {
            return quoted();
        } else if (text.startsWith(OPEN, at)) {
            return placeholder();
        }
        return SIGNS.indexOf(text.charAt(at)) >= 0 ? sign() : word();
    }

    private Token sign() {
        int start = at++;
        if ("=!<>".indexOf(text.charAt(start)) >= 0 && text.startsWith("=", at)) {
            at++;
        }
        return new Token(Kind.SIGN, text.substring(start, at), start, at);
    }

    private Token word() {
        int start = at;
        for (; at < text.length() && !endsWord(text.charAt(at)); at++) {
            if (text.startsWith(OPEN, at)) {
                throw new FlagSyntaxException(
                        at, "a placeholder must be a whole item; if this is none, put the word in double quotes");
            }
        }
        return new Token(Kind.WORD, text.substring(start, at), start, at);
    }

    private static boolean endsWord(char c) {
        return c == '"' || SIGNS.indexOf(c) >= 0 || BLANKS.indexOf(c) >= 0;
    }

    private Token quoted() {
        int start = at;
        do {
            at = text.indexOf('"', at + 1) + 1;
            if (at == 0) {
                throw new FlagSyntaxException(start, "this quote is not closed; inside quotes, write \"\" for one");
            }
        } while (text.startsWith("\"", at));
        return new Token(Kind.QUOTED, text.substring(start + 1, at - 1).replace("\"\"", "\""), start, at);
    }

    private Token placeholder() {
        int start = at;
        at = text.indexOf('}', start) + 1;
        if (at == 0) {
            throw new FlagSyntaxException(start, "this placeholder is not closed; add a }");
        }
        return new Token(Kind.PLACEHOLDER, text.substring(start + OPEN.length(), at - 1), start, at);
    }
}
