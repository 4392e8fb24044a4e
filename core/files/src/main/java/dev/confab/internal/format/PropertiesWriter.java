package dev.confab.internal.format;

import dev.confab.internal.text.Escapes;
import java.util.Map;

/**
 * Writes properties in ASCII, with escapes for the rest: Java and Spring Boot read such files as ISO-8859-1, others as UTF-8.
 */
public final class PropertiesWriter {

    private PropertiesWriter() {}

    public static String write(Map<String, String> map) {
        StringBuilder out = new StringBuilder();
        map.forEach((key, value) -> {
            appendKey(out, key);
            out.append('=');
            appendValue(out, value);
            out.append('\n');
        });
        return out.toString();
    }

    /** Returns a value as it stands after the separator. */
    public static String value(String value) {
        StringBuilder out = new StringBuilder();
        appendValue(out, value);
        return out.toString();
    }

    private static void appendKey(StringBuilder out, String key) {
        int listMark = key.endsWith("[]") ? key.length() - 2 : -1;
        for (int i = 0; i < key.length(); i++) {
            char c = key.charAt(i);
            boolean isComment = i == 0 && (c == '#' || c == '!');
            if (isComment || i == listMark || c == ' ' || c == '=' || c == ':') {
                out.append('\\');
            }
            append(out, c);
        }
    }

    private static void appendValue(StringBuilder out, String value) {
        if (value.startsWith(" ")) {
            out.append('\\');
        }
        for (int i = 0; i < value.length(); i++) {
            append(out, value.charAt(i));
        }
    }

    private static void append(StringBuilder out, char c) {
        switch (c) {
            case '\\' -> out.append("\\\\");
            case '\n' -> out.append("\\n");
            case '\r' -> out.append("\\r");
            case '\t' -> out.append("\\t");
            case '\f' -> out.append("\\f");
            default -> {
                if (c >= 0x20 && c < 0x7f) {
                    out.append(c);
                } else {
                    out.append(Escapes.unicode(c));
                }
            }
        }
    }
}
