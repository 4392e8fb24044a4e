package dev.confab.internal.settings;

import dev.confab.internal.state.KeyGroups;
import java.util.ArrayList;
import java.util.List;

/**
 * The parts of a key below a map, as dots and brackets divide them. Immutable.
 *
 * @param starts where the dot or bracket before each part is
 */
record KeyPath(String key, List<Integer> starts, boolean isVariable) {

    /** Of how many parts a name without brackets may consist. */
    static final int NAME_PARTS_MAX = 32;

    /** The parts from the dot or bracket at that index on; none if its bracket stays open. */
    static KeyPath of(String key, int from, boolean isVariable) {
        List<Integer> starts = new ArrayList<>();
        if (KeyNames.endOfName(key, from) >= 0) {
            for (int at = from; at < key.length(); at = KeyNames.nextName(key, at + 1)) {
                starts.add(at);
            }
        }
        return new KeyPath(key, List.copyOf(starts), isVariable);
    }

    int size() {
        return starts.size();
    }

    String part(int index) {
        return key.substring(starts.get(index) + 1, endOf(index + 1));
    }

    /** Where the text of the first parts ends, before a closing bracket. */
    int endOf(int parts) {
        int end = KeyNames.endOfName(key, starts.get(parts - 1));
        return end < 0 ? key.length() : end;
    }

    /** The first parts as one name. */
    String name(int parts) {
        return key.substring(starts.get(0) + 1, endOf(parts));
    }

    /** The key without what follows the first parts. */
    String upTo(int parts) {
        return parts == size() ? key : key.substring(0, starts.get(parts));
    }

    /** The key with the first parts as one name in brackets. */
    String withBrackets(int parts) {
        return upTo(0) + "[" + name(parts) + "]" + key.substring(upTo(parts).length());
    }

    /** How many parts a name can have that begins with that one: brackets hold a whole name. */
    int namePartsMax(int from) {
        int parts = 1;
        while (parts < NAME_PARTS_MAX && from + parts < size() && !isInBrackets(from) && !isInBrackets(from + parts)) {
            parts++;
        }
        return parts;
    }

    private boolean isInBrackets(int index) {
        return key.charAt(starts.get(index)) == '[';
    }

    /** Returns the part that follows a uniform name, or -1 if that name is not there. A variable may have a part for each of its words. */
    int after(int from, String name) {
        String read = "";
        for (int at = from; at < size() && name.startsWith(read) && (at == from || isVariable); at++) {
            read += KeyGroups.uniform(part(at));
            if (read.equals(name)) {
                return at + 1;
            }
        }
        return -1;
    }
}
