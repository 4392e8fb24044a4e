package dev.confab.internal.settings;

/** How names of keys are written. */
final class KeyNames {

    private KeyNames() {}

    /** {@code checkout.} and {@code checkout} are the same prefix. */
    static String prefix(String prefix) {
        return prefix.endsWith(".") ? prefix.substring(0, prefix.length() - 1) : prefix;
    }

    /** What the keys below a prefix are called together. */
    static String allBelow(String prefix) {
        return child(prefix, "*");
    }

    /** The key of what is called so below another. */
    static String child(String prefix, String name) {
        return prefix.isEmpty() ? name : prefix + "." + name;
    }

    /** Whether a key is that one or below. */
    static boolean isWithin(String key, String other) {
        return other.isEmpty()
                || key.startsWith(other) && (key.length() == other.length() || isSeparator(key.charAt(other.length())));
    }

    /** What is next above that key, and a whole list where that would be one of its elements; empty for a key without a dot. */
    static String above(String key) {
        String above = key;
        do {
            above = above.substring(0, Math.max(0, lastSeparator(above)));
        } while (isElement(above));
        return above;
    }

    private static int lastSeparator(String key) {
        return Math.max(key.lastIndexOf('.'), key.lastIndexOf('['));
    }

    private static boolean isElement(String key) {
        int at = lastSeparator(key) + 1;
        return at > 0 && at < key.length() && key.charAt(at) >= '0' && key.charAt(at) <= '9';
    }

    /** Where in a key that is below another the name begins that comes after that, whatever spelling each has. */
    static int endOf(String below, String key) {
        int end = nextName(below, 0);
        for (int at = nextName(key, 0); at < key.length(); at = nextName(key, at + 1)) {
            end = nextName(below, end + 1);
        }
        return end;
    }

    /** Where the name ends that follows the dot or bracket at that index; -1 if its bracket stays open. */
    static int endOfName(String key, int at) {
        return key.charAt(at) == '[' ? key.indexOf(']', at + 1) : nextName(key, at + 1);
    }

    /** The next dot outside of brackets, or bracket that opens. */
    static int nextName(String key, int from) {
        boolean isInBrackets = from > 0 && key.charAt(from - 1) == '[';
        for (int at = from; at < key.length(); at++) {
            if (!isInBrackets && isSeparator(key.charAt(at))) {
                return at;
            }
            isInBrackets &= key.charAt(at) != ']';
        }
        return key.length();
    }

    private static boolean isSeparator(char c) {
        return c == '.' || c == '[';
    }

    /** The other way to write a name: {@code maxSize} and {@code max-size}, {@code baseURLPath} and {@code base-url-path}. */
    static String dashed(String name) {
        StringBuilder dashed = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            if (i > 0 && beginsWord(name, i)) {
                dashed.append('-');
            }
            dashed.append(Character.toLowerCase(name.charAt(i)));
        }
        return dashed.toString();
    }

    private static boolean beginsWord(String name, int at) {
        if (!Character.isUpperCase(name.charAt(at)) || !Character.isLetterOrDigit(name.charAt(at - 1))) {
            return false;
        }
        boolean endsAcronym = at + 1 < name.length() && Character.isLowerCase(name.charAt(at + 1));
        return !Character.isUpperCase(name.charAt(at - 1)) || endsAcronym;
    }
}
