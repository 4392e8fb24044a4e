package dev.confab.internal.format;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** A key or a value of a properties file after its escapes, which still knows what was escaped. Confined to one thread. */
final class PropertiesText {

    private final StringBuilder text = new StringBuilder();
    private final BitSet escaped = new BitSet();

    void append(char c, boolean isEscaped) {
        if (isEscaped) {
            escaped.set(text.length());
        }
        text.append(c);
    }

    String text() {
        return text.toString();
    }

    boolean isEmpty() {
        return text.length() == 0;
    }

    /** Whether the text ends with {@code suffix}, none of it escaped. */
    boolean endsWithPlain(String suffix) {
        int start = text.length() - suffix.length();
        return start >= 0 && text.indexOf(suffix, start) == start && escaped.nextSetBit(start) < 0;
    }

    /** The name of the first or last character if that is one of those, and was not escaped. */
    Optional<String> endsWithOneOf(String characters) {
        for (int at : new int[] {0, text.length() - 1}) {
            if (!isEmpty() && characters.indexOf(text.charAt(at)) >= 0 && !escaped.get(at)) {
                return Optional.of(CodePoint.name(text.charAt(at)));
            }
        }
        return Optional.empty();
    }

    /** The name of a control character that was not escaped. */
    Optional<String> control() {
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (Character.isISOControl(c) && c != '\t' && c != '\f' && !escaped.get(at)) {
                return Optional.of(CodePoint.name(c));
            }
        }
        return Optional.empty();
    }

    /** The elements as Spring Boot splits them: white space before an element goes, a comma at the very end adds none. */
    List<String> splitAtPlainCommas() {
        List<String> elements = new ArrayList<>();
        int start = 0;
        do {
            start = skipWhitespace(start);
            int end = start;
            while (end < text.length() && !isPlain(end, ',')) {
                end++;
            }
            elements.add(text.substring(start, end));
            start = end + 1;
        } while (start < text.length());
        return elements;
    }

    private int skipWhitespace(int start) {
        int index = start;
        while (index < text.length() && (isPlain(index, ' ') || isPlain(index, '\t') || isPlain(index, '\f'))) {
            index++;
        }
        return index;
    }

    private boolean isPlain(int index, char c) {
        return text.charAt(index) == c && !escaped.get(index);
    }
}
