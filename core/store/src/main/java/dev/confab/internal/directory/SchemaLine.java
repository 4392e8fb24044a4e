package dev.confab.internal.directory;

import dev.confab.internal.text.Escapes;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One rule of a schema file: {@code target: text}. The colon may be left out before a text. Either part is written as a JSON string if it
 * would be misread otherwise. Immutable.
 */
public record SchemaLine(String target, String text) {

    /** Without quotes a target has no colon or equals sign, so that {@code a:required} and {@code a=required} do not pass for one. */
    private static final Pattern BARE_TARGET = Pattern.compile("(?:rule:|json:)?[^\\h\"':=#{,;][^\\h\":=,;]*+");

    private static final Pattern SEPARATOR = Pattern.compile("\\h*+:(?:\\h++|$)|\\h++(?=.)");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|([nrtbf\"\\\\/]))");
    private static final String FORM = "expected a key, a colon, a space and its rule, like timeout: type=duration;"
            + " a key with a space or one of :=,; needs double quotes";

    /** @throws IllegalArgumentException if the line has another form */
    static SchemaLine parse(String line) {
        StringBuilder target = new StringBuilder();
        int end = line.startsWith("\"") ? unquote(line, target) : bare(line, target);
        Matcher separator = SEPARATOR.matcher(line).region(end, line.length());
        if (target.isEmpty() || !separator.lookingAt()) {
            throw new IllegalArgumentException(FORM);
        }
        String rest = line.substring(separator.end());
        StringBuilder quoted = new StringBuilder();
        boolean isQuoted = rest.startsWith("\"") && unquote(rest, quoted) == rest.length();
        return new SchemaLine(target.toString(), isQuoted ? quoted.toString() : withPlainSpaces(rest));
    }

    /** The line, which {@link #parse} reads as this again. */
    @Override
    public String toString() {
        boolean isBareTarget = BARE_TARGET.matcher(target).matches() && isPlain(target);
        boolean isBareText = isPlain(text) && !text.startsWith("\"");
        return (isBareTarget ? target : Escapes.json(target)) + ":" + (text.isEmpty() ? "" : " ")
                + (isBareText ? text : Escapes.json(text));
    }

    static boolean isSpace(int c) {
        return c == '\t' || Character.getType(c) == Character.SPACE_SEPARATOR;
    }

    private static boolean isPlain(String text) {
        return Escapes.line(text).equals(text) && text.chars().noneMatch(c -> c != ' ' && isSpace(c));
    }

    private static int bare(String line, StringBuilder target) {
        Matcher bare = BARE_TARGET.matcher(line);
        if (bare.lookingAt()) {
            target.append(bare.group());
        }
        if (!isPlain(target.toString())) {
            throw new IllegalArgumentException("the key " + target + " has an invisible character; remove it");
        }
        return target.length();
    }

    /** Reads the JSON string with which the text begins, and returns the index after it. */
    private static int unquote(String text, StringBuilder value) {
        Matcher escape = ESCAPE.matcher(text);
        int at = 1;
        while (at < text.length() && text.charAt(at) != '"') {
            if (text.charAt(at) != '\\') {
                value.append(text.charAt(at++));
            } else if (escape.region(at, text.length()).lookingAt()) {
                value.append(
                        escape.group(1) == null
                                ? "\n\r\t\b\f\"\\/".charAt("nrtbf\"\\/".indexOf(escape.group(2)))
                                : (char) HexFormat.fromHexDigits(escape.group(1)));
                at = escape.end();
            } else {
                throw new IllegalArgumentException("expected an escape of JSON after a backslash in quotes; double it");
            }
        }
        if (at == text.length()) {
            throw new IllegalArgumentException("expected a closing quote, found the end of the line");
        }
        return at + 1;
    }

    /** Outside quotes a tab or a no-break space separates words, as it seems to. */
    private static String withPlainSpaces(String text) {
        StringBuilder plain = new StringBuilder(text);
        boolean isQuoted = false;
        boolean isEscaped = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' && !isEscaped) {
                isQuoted = !isQuoted;
            } else if (!isQuoted && isSpace(c)) {
                plain.setCharAt(i, ' ');
            }
            isEscaped = isQuoted && !isEscaped && c == '\\';
        }
        return plain.toString();
    }
}
