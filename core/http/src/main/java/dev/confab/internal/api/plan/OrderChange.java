package dev.confab.internal.api.plan;

import dev.confab.internal.state.KeyOrder;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/**
 * What a file does to the order of a namespace. Immutable.
 *
 * @param move names a key that comes before another from now on; empty unless the kind is {@link Kind#MOVES}
 */
public record OrderChange(Kind kind, String move) {

    public enum Kind {
        NONE,
        /** No present key moves: new keys get a place, or all keys go. */
        INSERTS,
        /** Present keys change places. */
        MOVES,
        /** As {@link #MOVES}, but no order is stored yet, as after an upgrade. A plan does not count this as a difference. */
        FIRST
    }

    /** Compares the values of a namespace, which are a sorted map unless they have an order, with the keys of its file. */
    public static OrderChange of(Map<String, String> present, Collection<String> file) {
        List<String> kept = file.stream().filter(present::containsKey).toList();
        if (present instanceof SortedMap) {
            boolean isSorted = KeyOrder.isSorted(List.copyOf(file));
            return new OrderChange(isSorted ? Kind.NONE : KeyOrder.isSorted(kept) ? Kind.INSERTS : Kind.FIRST, "");
        }
        Set<String> named = new HashSet<>(kept);
        List<String> before = present.keySet().stream().filter(named::contains).toList();
        for (int i = 0; i < kept.size(); i++) {
            if (!kept.get(i).equals(before.get(i))) {
                return new OrderChange(Kind.MOVES, kept.get(i) + " now comes before " + before.get(i));
            }
        }
        return new OrderChange(kept.size() < file.size() || file.isEmpty() ? Kind.INSERTS : Kind.NONE, "");
    }
}
