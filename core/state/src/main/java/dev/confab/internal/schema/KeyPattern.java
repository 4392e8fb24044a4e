package dev.confab.internal.schema;

/** Keys in which {@code *} stands for any characters, also none, dots among them. */
public final class KeyPattern {

    /** In a folded pattern: any character of a word. Folded keys have no dashes. */
    private static final char IN_WORD = '-';

    private KeyPattern() {}

    public static boolean isPattern(String target) {
        return target.indexOf('*') >= 0;
    }

    public static boolean matches(String pattern, String key) {
        return matches(pattern, key, false);
    }

    /**
     * The pattern for {@link #matchesFolded}. A dash or underscore between a star and a word says that the word goes on, so {@code db-*}
     * is not about {@code db.url}. One between a star and no word, as in {@code _*}, stays and fits no folded key: without it the pattern
     * would fit all.
     */
    static String folded(String pattern) {
        StringBuilder folded = new StringBuilder();
        String padded = '.' + Ascii.lower(pattern) + '.';
        for (int i = 1; i < padded.length() - 1; i++) {
            char c = padded.charAt(i);
            char before = padded.charAt(i - 1);
            char after = padded.charAt(i + 1);
            if (c != '-' && c != '_') {
                folded.append(c);
            } else if (before == '*' || after == '*') {
                folded.append(isInWord(before == '*' ? after : before) ? IN_WORD : '_');
            }
        }
        return folded.toString();
    }

    /**
     * Whether a key fits in any spelling. A pattern with brackets needs them, or {@code *[*]} would fit every key with a dot.
     *
     * @param key as {@link Spellings#foldedWords} returns it
     */
    static boolean matchesFolded(String folded, String key) {
        boolean hasBrackets = folded.indexOf('[') >= 0 || folded.indexOf(']') >= 0;
        return matches(folded, hasBrackets ? key : Spellings.dotted(key), true);
    }

    private static boolean isInWord(char c) {
        return Ascii.isLetter(c) || Ascii.isDigit(c) || c > 127;
    }

    private static boolean fits(char ofPattern, char ofKey, boolean isFolded) {
        return ofPattern == ofKey || (isFolded && ofPattern == IN_WORD && isInWord(ofKey));
    }

    /** In time of at most the product of both lengths: only the last star is ever tried anew. */
    private static boolean matches(String pattern, String key, boolean isFolded) {
        int at = 0;
        int in = 0;
        int star = -1;
        int from = 0;
        while (in < key.length()) {
            if (at < pattern.length() && pattern.charAt(at) == '*') {
                star = at++;
                from = in;
            } else if (at < pattern.length() && fits(pattern.charAt(at), key.charAt(in), isFolded)) {
                at++;
                in++;
            } else if (star >= 0) {
                at = star + 1;
                in = ++from;
            } else {
                return false;
            }
        }
        while (at < pattern.length() && pattern.charAt(at) == '*') {
            at++;
        }
        return at == pattern.length();
    }
}
