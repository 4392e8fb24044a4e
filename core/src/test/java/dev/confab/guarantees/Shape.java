package dev.confab.guarantees;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** How a number is stored for a {@link Way}. Unless the name ends with {@code IN_MAP}, it moves between two layers at random. */
enum Shape {
    SINGLE,
    SINGLE_IN_MAP,
    /** In the keys {@code a} and {@code b} below the way's key. */
    PAIR,
    PAIR_IN_MAP,
    /** In each of one to three items. */
    LIST,
    LIST_IN_MAP,
    /** In a pair, to which the way's key refers. That key is written only once. */
    PLACEHOLDERS,
    /** At both ends of a text that is too long to be decoded on the node loop. */
    LONG_TEXT,
    /** In the rule for the subject {@code ann}. */
    FLAG;

    boolean isLayered() {
        return this != SINGLE_IN_MAP && this != PAIR_IN_MAP && this != LIST_IN_MAP;
    }

    /** Returns the edits that store the number in the application's own namespace. */
    List<Edit> edits(String key, long number, Random random) {
        String text = Long.toString(number);
        return switch (this) {
            case SINGLE, SINGLE_IN_MAP -> List.of(Edit.put(key, text));
            case PAIR, PAIR_IN_MAP -> pair(key, text);
            case LIST, LIST_IN_MAP -> list(key, text, 1 + random.nextInt(3));
            case PLACEHOLDERS -> placeholders(key, number);
            case LONG_TEXT -> List.of(Edit.put(key, text + "x".repeat(1_100) + text));
            case FLAG -> List.of(Edit.put("flags." + key, text + " if id = ann; 0"));
        };
    }

    private static List<Edit> pair(String key, String text) {
        return List.of(Edit.put(key + ".a", text), Edit.put(key + ".b", text));
    }

    private static List<Edit> list(String key, String text, int size) {
        List<Edit> edits = new ArrayList<>(List.of(Edit.remove(key + "[..]")));
        for (int index = 0; index < size; index++) {
            edits.add(Edit.put(key + "[" + index + "]", text));
        }
        return edits;
    }

    private static List<Edit> placeholders(String key, long number) {
        List<Edit> edits = new ArrayList<>(pair(key + "-parts", Long.toString(number)));
        if (number == Timeline.FIRST) {
            edits.add(Edit.put(key, "${" + key + "-parts.a}/${" + key + "-parts.b}"));
        }
        return edits;
    }
}
