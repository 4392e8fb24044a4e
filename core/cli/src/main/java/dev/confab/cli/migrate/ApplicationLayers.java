package dev.confab.cli.migrate;

import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.KeyOrder;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The layers of one application after the move. Immutable.
 *
 * @param below the shared layers, the highest first
 */
record ApplicationLayers(Map<String, String> secrets, Map<String, String> own, List<Map<String, String>> below) {

    /** Divides the values that the application holds itself. */
    static ApplicationLayers of(Map<String, String> held, Set<String> sealed, List<Map<String, String>> below) {
        Map<String, String> secrets = new LinkedHashMap<>();
        Map<String, String> own = new LinkedHashMap<>();
        held.forEach((key, value) -> (sealed.contains(key) ? secrets : own).put(key, value));
        return new ApplicationLayers(secrets, own, below);
    }

    boolean holds(String key) {
        return secrets.containsKey(key) || own.containsKey(key);
    }

    /**
     * Takes as much from the shared layers as keeps the values, and the order of the maps in which it matters.
     *
     * @param sealed the keys that go into {@code secrets} if they are copied
     */
    ApplicationLayers completed(Map<String, String> wanted, Set<String> sealed, MapOrder order) {
        Map<String, String> got = merged();
        Set<String> keys = new HashSet<>(own.keySet());
        keys.addAll(secrets.keySet());
        wanted.keySet().stream()
                .filter(key -> !Objects.equals(wanted.get(key), got.get(key)))
                .forEach(keys::add);
        got.keySet().stream()
                .filter(key -> !wanted.containsKey(key))
                .forEach(keys::add); // such as the end of a longer list
        MapOrder.reordered(wanted.keySet(), got.keySet()).stream()
                .filter(order::mattersIn)
                .forEach(parent -> keys.addAll(parent.keys()));
        ApplicationLayers more = of(groupsOf(keys, wanted), sealed, below);
        return more.equals(this) ? this : more.completed(wanted, sealed, order);
    }

    /** What a node gives the application, in its order. If every layer is sorted, no order is stored and the result is sorted. */
    Map<String, String> merged() {
        List<Map<String, String>> layers =
                Stream.concat(Stream.of(secrets, own), below.stream()).toList();
        Map<String, String> lower = Map.of();
        for (int at = layers.size() - 1; at >= 0; at--) {
            Map<String, String> both = new LinkedHashMap<>(layers.get(at));
            Set<String> hidden = KeyGroups.hidden(both.keySet(), lower.keySet());
            lower.forEach(both::putIfAbsent);
            both.keySet().removeAll(hidden);
            lower = both;
        }
        return layers.stream().allMatch(layer -> KeyOrder.isSorted(List.copyOf(layer.keySet())))
                ? new TreeMap<>(lower)
                : lower;
    }

    /** The values of those keys with the rest of their lists, since a list comes whole from one layer. */
    static Map<String, String> groupsOf(Set<String> keys, Map<String, String> values) {
        KeyGroups groups = KeyGroups.of(List.of(keys, values.keySet()));
        Set<String> chosen = keys.stream().map(groups::of).collect(Collectors.toSet());
        Map<String, String> found = new LinkedHashMap<>(values);
        found.keySet().removeIf(key -> !chosen.contains(groups.of(key)));
        return found;
    }
}
