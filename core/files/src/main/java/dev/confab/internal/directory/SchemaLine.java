package dev.confab.internal.directory;

import dev.confab.internal.schema.JsonText;
import dev.confab.internal.text.Escapes;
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
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u\\p{XDigit}{4}|[nrtbf\"\\\\/])");
    private static final String FORM = "expected a key, a colon, a space and its rule, like timeout: type=duration;"
            + " a key with a space or one of :=,; needs double quotes";

    /** @throws IllegalArgumentException if the line has another form */
    static SchemaLine parse(String line) {
        boolean isBare = !line.startsWith("\"");
        int end = isBare ? bareEnd(line) : quotedEnd(line);
        String target = isBare ? line.substring(0, end) : unquoted(line, end);
        Matcher separator = SEPARATOR.matcher(line).region(end, line.length());
        if (target.isEmpty() || !separator.lookingAt()) {
            throw new IllegalArgumentException(FORM);
        }
        String rest = line.substring(separator.end());
        boolean isQuoted = rest.startsWith("\"") && quotedEnd(rest) == rest.length();
        return new SchemaLine(target, isQuoted ? unquoted(rest, rest.length()) : withPlainSpaces(rest));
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

    private static int bareEnd(String line) {
        Matcher bare = BARE_TARGET.matcher(line);
        String target = bare.lookingAt() ? bare.group() : "";
        if (!isPlain(target)) {
            throw new IllegalArgumentException("the key " + target + " has an invisible character; remove it");
        }
        return target.length();
    }

    private static String unquoted(String text, int end) {
        return JsonText.unescaped(text.substring(1, end - 1));
    }

    /** Returns the index after the JSON string with which the text begins. */
    private static int quotedEnd(String text) {
        Matcher escape = ESCAPE.matcher(text);
        int at = 1;
        while (at < text.length() && text.charAt(at) != '"') {
            if (text.charAt(at) != '\\') {
                at++;
            } else if (escape.region(at, text.length()).lookingAt()) {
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
