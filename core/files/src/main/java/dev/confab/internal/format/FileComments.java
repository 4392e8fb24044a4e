package dev.confab.internal.format;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The comments of a file, for the active profiles. Immutable.
 *
 * @param byKey the text above and beside each key or name of a list that has one, in file order; it may hold a secret
 * @param settingLines the lines with settings that are commented out, from 1
 * @param otherLines the first line of each comment that belongs to no single key
 */
public record FileComments(Map<String, String> byKey, List<Integer> settingLines, List<Integer> otherLines) {

    static final FileComments NONE = new FileComments(Map.of(), List.of(), List.of());

    private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

    /** Whether the key has an index. Its comment then describes the item, and not whatever takes its place. */
    public static boolean isInList(String key) {
        return INDEX.matcher(key).find();
    }

    /** Returns the name of the outermost list that has the key, or else the key. */
    static String listOrKey(String key) {
        return INDEX.split(key, 2)[0];
    }

    public int count() {
        return byKey.size() + settingLines.size() + otherLines.size();
    }

    /** Without the texts. */
    @Override
    public String toString() {
        return byKey.keySet().toString();
    }
}
