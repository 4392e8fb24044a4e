package dev.confab.internal.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * How a {@link KeyOrder} is stored in {@link SystemNamespaces#order}: as a chain of records. A record is named after a key, and has the
 * keys that follow it, one a line. Its last line names the next record. The keys themselves decide where a record ends, so a new key
 * changes only the record that it falls into. Pure.
 */
public final class OrderRecords {

    /** The average number of keys in a record; a prime, because hash codes of similar keys have patterns. */
    private static final int KEYS_PER_RECORD = 251;

    private static final int UTF8_BYTES_PER_CHAR_MAX = 3;

    private OrderRecords() {}

    public static Namespace of(State state, String namespace) {
        return areValidIn(state) ? state.namespace(SystemNamespaces.order(namespace)) : Namespace.EMPTY;
    }

    /** The revision of the last change of the namespace's values or their order. */
    public static long lastChange(State state, String namespace) {
        return Math.max(
                state.namespace(namespace).revision(), of(state, namespace).revision());
    }

    /** Before {@link Rules#ORDER} records can only have been planted. A bundle has no rules, and only valid records. */
    static boolean areValidIn(State state) {
        return state.settings().version() >= Rules.ORDER || !state.settings().isFounded();
    }

    static SortedMap<String, @Nullable String> encode(List<String> keys, long valueBytesMax) {
        SortedMap<String, @Nullable String> records = new TreeMap<>();
        int first = 0;
        long chars = 0;
        for (int i = 1; i < keys.size(); i++) {
            chars += keys.get(i).length() + 1;
            if (i == keys.size() - 1
                    || keys.get(i).hashCode() % KEYS_PER_RECORD == 0
                    || UTF8_BYTES_PER_CHAR_MAX * (chars + keys.get(i + 1).length()) > valueBytesMax) {
                records.put(keys.get(first), String.join("\n", keys.subList(first + 1, i + 1)));
                first = i;
                chars = 0;
            }
        }
        return records;
    }

    /** Accepts damaged records too: it stops at a missing link or a cycle. */
    static KeyOrder decode(Namespace stored) {
        Map<String, String> records = stored.toMap();
        Set<String> unlinked = new TreeSet<>(records.keySet());
        records.values().forEach(lines -> unlinked.remove(lines.substring(lines.lastIndexOf('\n') + 1)));
        List<String> keys = new ArrayList<>(unlinked.stream().limit(1).toList());
        String next = keys.isEmpty() ? null : records.remove(keys.get(0));
        while (next != null) {
            keys.addAll(Arrays.asList(next.split("\n", -1)));
            next = records.remove(keys.get(keys.size() - 1));
        }
        return new KeyOrder(keys);
    }
}
