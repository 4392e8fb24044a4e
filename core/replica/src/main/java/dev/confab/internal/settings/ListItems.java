package dev.confab.internal.settings;

import dev.confab.internal.state.BrokenLists;
import dev.confab.internal.state.ListKeys;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.WholeList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/** Reads the items of a list from its keys, without a type. Pure. */
public final class ListItems {

    private ListItems() {}

    /**
     * Returns for each item its keys without the item's own name, and their values.
     *
     * @param open gives the value for a key and its stored text
     * @throws IllegalStateException if the list is broken
     */
    public static List<Map<String, String>> read(WholeList list, Namespace values, BinaryOperator<String> open) {
        List<String> keys = ListKeys.of(values, list.name());
        BrokenLists.requireWhole(list, keys);
        UnaryOperator<String> valueOf = key -> open.apply(key, Objects.requireNonNull(values.value(key)));
        SortedMap<Integer, Map<String, String>> byIndex = byIndex(list.name(), keys);
        if (byIndex.isEmpty() && !keys.isEmpty()) {
            return ListText.elements(valueOf.apply(keys.get(0))).stream()
                    .map(item -> Map.of("", ListText.unescape(item, ",")))
                    .toList();
        }
        List<Map<String, String>> items = new ArrayList<>();
        for (Map<String, String> item : byIndex.values()) {
            SortedMap<String, String> fields = new TreeMap<>();
            item.forEach(
                    (rest, key) -> fields.put(rest.startsWith(".") ? rest.substring(1) : rest, valueOf.apply(key)));
            items.add(Collections.unmodifiableSortedMap(fields));
        }
        return List.copyOf(items);
    }

    /**
     * By index, and by what follows the index, those keys that are items of the list.
     *
     * @throws IllegalStateException if two are spellings of one
     */
    public static SortedMap<Integer, Map<String, String>> byIndex(String list, Collection<String> keys) {
        SortedMap<Integer, Map<String, String>> items = new TreeMap<>();
        for (String key : keys) {
            ListKeys.Index index = ListKeys.indexIn(list, key);
            String other = index == null
                    ? null
                    : items.computeIfAbsent(index.number(), any -> new TreeMap<>())
                            .put(index.rest(), key);
            if (other != null) {
                throw new IllegalStateException(
                        "the list " + list + " has both " + other + " and " + key + "; remove one of them");
            }
        }
        return items;
    }
}
