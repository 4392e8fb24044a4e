package dev.confab.internal.api.plan;

import dev.confab.internal.state.KeyMoves;
import dev.confab.internal.state.KeyOrder;
import dev.confab.internal.state.ListKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /** Returns the present keys in their present order, and among them the file's new keys at their places. */
    public static List<String> withoutMoves(Map<String, String> present, List<String> file) {
        List<String> added =
                file.stream().filter(key -> !present.containsKey(key)).toList();
        List<String> keys = new ArrayList<>(
                present instanceof SortedMap ? KeyOrder.NONE.arrange(present.keySet()) : present.keySet());
        keys.addAll(added);
        return KeyMoves.placed(keys, file, added);
    }

    /** Whether only the fields of items move, in lists that have a changed key, as when an item takes the index of another. */
    public static boolean isWithinLists(Map<String, String> present, List<String> file, Set<String> changed) {
        Map<String, String> lists = new HashMap<>();
        ListKeys.grouped(Stream.concat(present.keySet().stream(), file.stream())
                        .distinct()
                        .toList())
                .forEach((list, keys) -> {
                    if (!Collections.disjoint(changed, keys)) {
                        keys.forEach(key -> lists.put(key, list));
                    }
                });
        Function<Collection<String>, List<String>> folded = keys -> keys.stream()
                .map(key -> lists.getOrDefault(key, key))
                .distinct()
                .toList();
        Map<String, List<String>> old = present.keySet().stream().collect(Collectors.groupingBy(OrderChange::fieldOf));
        return KeyMoves.moved(folded.apply(present.keySet()), folded.apply(file))
                        .isEmpty()
                && file.stream().collect(Collectors.groupingBy(OrderChange::fieldOf)).entrySet().stream()
                        .allMatch(map -> KeyMoves.moved(old.getOrDefault(map.getKey(), List.of()), map.getValue())
                                .isEmpty());
    }

    /** The field of an item that the key is in. The keys below a field, and those in brackets, are a map, whose order may matter. */
    private static String fieldOf(String key) {
        return key.replaceFirst("(.*\\[\\d+](\\.[^.\\[]+|\\[(?!\\d+]))).*", "$1");
    }
}
