package dev.confab.internal.state;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The indexes that the keys of a namespace have after one name. That may be a list, or a map with numbers as keys. Not thread-safe. */
final class ListShape {

    private final String name;

    /** By index, one of its keys in brackets, and one after a dot. */
    private final SortedMap<Integer, ListKeys.Index> bracketed = new TreeMap<>();

    private final SortedMap<Integer, ListKeys.Index> dotted = new TreeMap<>();
    private @Nullable String text;

    private ListShape(String name) {
        this.name = name;
    }

    /** The shapes among these keys that have an index in brackets, inner ones too, sorted by name. */
    static List<ListShape> of(Collection<String> keys) {
        SortedMap<String, ListShape> byName = new TreeMap<>();
        for (String key : keys) {
            for (ListKeys.Index index : ListKeys.indexes(key)) {
                ListShape shape =
                        byName.computeIfAbsent(KeyGroups.uniform(index.list()), any -> new ListShape(index.list()));
                (index.isBracketed() ? shape.bracketed : shape.dotted).putIfAbsent(index.number(), index);
            }
        }
        for (String key : keys) {
            ListShape shape = byName.get(KeyGroups.uniform(key));
            if (shape != null) {
                shape.text = key;
            }
        }
        return byName.values().stream()
                .filter(shape -> !shape.bracketed.isEmpty())
                .toList();
    }

    String name() {
        return name;
    }

    boolean hasFirst() {
        return bracketed.containsKey(0) || dotted.containsKey(0);
    }

    /** Whether it begins at 0 or 1, or had a first item that was removed. {@code errors[404]} is a map. */
    boolean looksLikeList(Namespace namespace) {
        ListKeys.Index first = Objects.requireNonNull(bracketed.get(bracketed.firstKey()));
        return first.number() <= 1 || namespace.tombstones().get(ListKeys.item(first.list(), 0) + first.rest()) != null;
    }

    /** What is wrong with it as a list; null if it is whole. */
    @Nullable
    BrokenList asBroken(String namespace) {
        if (text != null) {
            return BrokenList.withBoth(namespace, name, text, ListKeys.item(name, bracketed.firstKey()));
        }
        for (ListKeys.Index twice : dotted.values()) {
            if (bracketed.containsKey(twice.number())) {
                String key = twice.list() + "." + twice.number() + twice.rest();
                return BrokenList.withBoth(namespace, name, key, ListKeys.item(name, twice.number()));
            }
        }
        for (int index = 0; index < bracketed.size() + dotted.size(); index++) {
            if (!bracketed.containsKey(index) && !dotted.containsKey(index)) {
                return BrokenList.withGap(namespace, name, index);
            }
        }
        return null;
    }
}
