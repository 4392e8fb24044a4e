package dev.confab.internal.flags;

/** Compares numbers and versions in their texts: exactly, at any length, and without allocating. */
enum Scale {

    /** A sign, digits, and digits after a point. */
    NUMBER {
        @Override
        boolean accepts(String text) {
            int start = signLength(text);
            int point = endOfDigits(text, start);
            return point > start
                    && (point == text.length()
                            || (text.charAt(point) == '.'
                                    && point + 1 < text.length()
                                    && endOfDigits(text, point + 1) == text.length()));
        }

        @Override
        int compare(String one, String other) {
            int sign = signum(one);
            if (sign != signum(other)) {
                return Integer.compare(sign, signum(other));
            }
            int i = endOfDigits(one, signLength(one));
            int j = endOfDigits(other, signLength(other));
            int order = compareDigits(one, signLength(one), other, signLength(other));
            while (order == 0 && (i < one.length() || j < other.length())) {
                order = Character.compare(charAt(one, ++i, '0'), charAt(other, ++j, '0'));
            }
            return sign * Integer.signum(order);
        }
    },

    /** In the order of SemVer 2.0.0, section 11. The {@code v} is optional, any number of parts is allowed, and missing ones are 0. */
    VERSION {
        @Override
        boolean accepts(String text) {
            int at = prefixLength(text) - 1;
            do {
                int start = at + 1;
                at = endOfDigits(text, start);
                if (at == start) {
                    return false;
                }
            } while (charAt(text, at, END) == '.');
            return endOfIdentifiers(text, endOfIdentifiers(text, at, '-'), '+') == text.length();
        }

        @Override
        int compare(String one, String other) {
            int i = prefixLength(one);
            int j = prefixLength(other);
            while (isDigit(charAt(one, i, END)) || isDigit(charAt(other, j, END))) {
                int order = compareDigits(one, i, other, j);
                if (order != 0) {
                    return order;
                }
                i = nextPart(one, i);
                j = nextPart(other, j);
            }
            boolean isPreRelease = charAt(one, i, END) == '-';
            boolean isOtherPreRelease = charAt(other, j, END) == '-';
            return isPreRelease && isOtherPreRelease
                    ? comparePreReleases(one, i, other, j)
                    : Boolean.compare(isOtherPreRelease, isPreRelease);
        }
    };

    private static final char END = '\0';

    /** The scale that a bound in a rule asks for. */
    static Scale of(String bound) {
        return prefixLength(bound) > 0 ? VERSION : NUMBER;
    }

    abstract boolean accepts(String text);

    /** Both must be accepted. */
    abstract int compare(String one, String other);

    private static int signLength(String number) {
        return number.startsWith("-") || number.startsWith("+") ? 1 : 0;
    }

    private static int signum(String number) {
        for (int i = 0; i < number.length(); i++) {
            if (number.charAt(i) >= '1' && number.charAt(i) <= '9') {
                return number.startsWith("-") ? -1 : 1;
            }
        }
        return 0;
    }

    private static int prefixLength(String version) {
        return version.startsWith("v") || version.startsWith("V") ? 1 : 0;
    }

    private static int nextPart(String version, int from) {
        int end = endOfDigits(version, from);
        return charAt(version, end, END) == '.' ? end + 1 : end;
    }

    /** Each index is that of a hyphen. Numbers come before words, and a shorter list before a longer one. */
    private static int comparePreReleases(String one, int from, String other, int otherFrom) {
        int i = from;
        int j = otherFrom;
        do {
            int end = endOfIdentifier(one, ++i);
            int otherEnd = endOfIdentifier(other, ++j);
            boolean isNumber = endOfDigits(one, i) == end;
            boolean isOtherNumber = endOfDigits(other, j) == otherEnd;
            int order = isNumber && isOtherNumber
                    ? compareDigits(one, i, other, j)
                    : Boolean.compare(isOtherNumber, isNumber);
            for (; !isNumber && order == 0 && (i < end || j < otherEnd); i++, j++) {
                order = Character.compare(i < end ? one.charAt(i) : END, j < otherEnd ? other.charAt(j) : END);
            }
            if (order != 0) {
                return order;
            }
            i = end;
            j = otherEnd;
        } while (charAt(one, i, END) == '.' && charAt(other, j, END) == '.');
        return Boolean.compare(charAt(one, i, END) == '.', charAt(other, j, END) == '.');
    }

    /** Compares the digits that begin there as whole numbers; none count as 0. */
    private static int compareDigits(String one, int from, String other, int otherFrom) {
        int end = endOfDigits(one, from);
        int otherEnd = endOfDigits(other, otherFrom);
        for (int place = Math.max(end - from, otherEnd - otherFrom); place > 0; place--) {
            char digit = end - place < from ? '0' : one.charAt(end - place);
            char otherDigit = otherEnd - place < otherFrom ? '0' : other.charAt(otherEnd - place);
            if (digit != otherDigit) {
                return digit - otherDigit;
            }
        }
        return 0;
    }

    /** Skips the mark and the identifiers after it. Stops before a mark or a dot that no identifier follows. */
    private static int endOfIdentifiers(String text, int from, char mark) {
        int at = from;
        while (charAt(text, at, END) == (at == from ? mark : '.') && endOfIdentifier(text, at + 1) > at + 1) {
            at = endOfIdentifier(text, at + 1);
        }
        return at;
    }

    private static int endOfIdentifier(String text, int from) {
        int at = from;
        while (isOfIdentifier(charAt(text, at, END))) {
            at++;
        }
        return at;
    }

    private static int endOfDigits(String text, int from) {
        int at = from;
        while (isDigit(charAt(text, at, END))) {
            at++;
        }
        return at;
    }

    private static boolean isOfIdentifier(char c) {
        return isDigit(c) || c == '-' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private static char charAt(String text, int index, char beyond) {
        return index < text.length() ? text.charAt(index) : beyond;
    }
}
