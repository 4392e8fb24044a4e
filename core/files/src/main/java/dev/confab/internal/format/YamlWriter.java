package dev.confab.internal.format;

import dev.confab.internal.text.Escapes;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Writes block YAML. Texts are never plain: then no reader, of YAML 1.1 or 1.2, takes {@code no} for false or
 * {@code 010} for eight. Confined to one thread.
 */
public final class YamlWriter {

    /** YAML wants longer keys to be announced with a question mark. */
    private static final int SIMPLE_KEY_CHARS_MAX = 1_000;

    private static final Pattern PLAIN_KEY = Pattern.compile("[a-zA-Z][a-zA-Z0-9_.-]*");
    private static final Set<String> WORDS_OF_YAML_1_1 =
            Set.of("y", "n", "yes", "no", "on", "off", "true", "false", "null");

    private final StringBuilder out = new StringBuilder();

    private final boolean usesBlocks;

    private YamlWriter(boolean usesBlocks) {
        this.usesBlocks = usesBlocks;
    }

    /** Takes maps, lists, texts, booleans and {@link BigDecimal}s. Each text is quoted on one line. */
    public static String write(Map<String, ?> map) {
        return write(map, false);
    }

    /** For a person to edit: a text of several lines is a {@code |} block, if that shows all of its characters. */
    public static String writeWithBlocks(Map<String, ?> map) {
        return write(map, true);
    }

    private static String write(Map<String, ?> map, boolean usesBlocks) {
        if (map.isEmpty()) {
            return "{}\n";
        }
        YamlWriter writer = new YamlWriter(usesBlocks);
        writer.appendMap(map, "");
        return writer.out.toString();
    }

    private void appendMap(Map<?, ?> map, String indent) {
        map.forEach((name, value) -> {
            out.append(indent);
            appendKey(String.valueOf(name), indent);
            appendBelow(value, indent + "  ");
        });
    }

    private void appendBelow(Object value, String indent) {
        if (value instanceof Map<?, ?> map) {
            out.append('\n');
            appendMap(map, indent);
        } else if (value instanceof List<?> list) {
            out.append(list.isEmpty() ? " []\n" : "\n");
            for (Object item : list) {
                out.append(indent).append('-');
                appendBelow(item, indent + "  ");
            }
        } else if (value instanceof String text && usesBlocks && fitsBlock(text)) {
            out.append(text.endsWith("\n") ? " |\n" : " |-\n");
            text.lines()
                    .forEach(line -> out.append(line.isEmpty() ? "" : indent)
                            .append(line)
                            .append('\n'));
        } else if (value instanceof String text) {
            out.append(' ').append(Escapes.json(text)).append('\n');
        } else {
            out.append(' ')
                    .append(value instanceof BigDecimal number ? number.toPlainString() : value)
                    .append('\n');
        }
    }

    /** The first line sets a block's indentation, and blanks at the end of a line or of the text are easily lost in an editor. */
    private static boolean fitsBlock(String text) {
        return text.contains("\n")
                && !Character.isWhitespace(text.charAt(0))
                && !text.contains(" \n")
                && !text.endsWith(" ")
                && !text.endsWith("\n\n")
                && text.chars().allMatch(c -> c == '\n' || Escapes.isVisible(c));
    }

    private void appendKey(String name, String indent) {
        String key = isPlain(name) ? name : Escapes.json(name);
        if (key.length() > SIMPLE_KEY_CHARS_MAX) {
            out.append("? ").append(key).append('\n').append(indent).append(':');
        } else {
            out.append(key).append(':');
        }
    }

    private static boolean isPlain(String name) {
        return PLAIN_KEY.matcher(name).matches() && !WORDS_OF_YAML_1_1.contains(name.toLowerCase(Locale.ROOT));
    }
}
