package dev.confab.internal.format;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the comments of a properties file. They have lines of their own: a {@code #} after a value is part of it. */
final class PropertiesComments {

    /** Editors and {@code Properties.store} escape the letters of comments too. */
    private static final Pattern ESCAPE = Pattern.compile("\\\\u(\\p{XDigit}{4})");

    private PropertiesComments() {}

    /** Adds the comments to {@code into}, and returns the lines of each document's keys. The documents must be those of the source. */
    static Map<Document, List<KeyLine>> read(SourceText source, List<Document> documents, CommentedText into) {
        for (PropertiesLines lines = new PropertiesLines(source); lines.hasNext(); lines.skip()) {
            if (lines.isComment()) {
                into.add(lines.index(), unescaped(into.restOfLine(lines.index())));
            } else {
                lines.value();
            }
        }
        Map<Document, List<KeyLine>> keyLines = new HashMap<>();
        documents.forEach(document -> keyLines.put(document, keyLines(document)));
        return keyLines;
    }

    /** A list in one line, {@code name[]=a,b}, counts once. */
    private static List<KeyLine> keyLines(Document document) {
        Map<Integer, KeyLine> byLine = new TreeMap<>();
        document.values()
                .forEach((key, value) ->
                        byLine.computeIfAbsent(value.at().line(), line -> new KeyLine(described(key), line)));
        return List.copyOf(byLine.values());
    }

    /** The comment of a list has no other place than above its first item. */
    private static String described(String key) {
        String list = FileComments.listOrKey(key);
        return key.equals(list + "[0]") ? list : key;
    }

    private static String unescaped(String comment) {
        return ESCAPE.matcher(comment)
                .replaceAll(
                        escape -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16))));
    }
}
