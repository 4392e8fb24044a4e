package dev.confab.internal.state;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Finds the broken lists of a whole store. It reads a list again only after one of its keys has come or gone. Thread-safe. */
public final class BrokenListSearch {

    private BrokenListSearch() {}

    /** Returns the lists that are broken now, sorted by namespace. */
    public static List<BrokenList> inStore(State state) {
        SortedMap<String, List<BrokenList>> found = new TreeMap<>();
        state.forEachNamespace((name, namespace) -> {
            if (!SystemNamespaces.isReserved(name) && namespace.hasIndexes()) {
                found.put(name, inNamespace(state, name, layer -> true));
            }
        });
        return found.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the lists of one namespace that are broken now. Lower layers that the caller may not read count as empty. */
    public static List<BrokenList> inNamespace(State state, String name, Predicate<String> mayRead) {
        Namespace namespace = state.namespace(name);
        return namespace.hasIndexes()
                ? new BrokenLists(state, name, suspects(name, namespace), mayRead).now()
                : List.of();
    }

    /**
     * Returns a key of each root that has a gap or a conflict. Whether that is a broken list also depends on rules, removed keys and lower
     * layers, so it is decided anew each time.
     */
    static List<String> suspects(String name, Namespace namespace) {
        return namespace.values().listSuspects(keys -> search(name, namespace, keys));
    }

    /** Looks at the roots of those keys, which need not exist. */
    private static List<String> search(String name, Namespace namespace, List<String> keys) {
        return keys.stream()
                .map(ListKeys::rootOf)
                .distinct()
                .map(namespace::related)
                .filter(related -> ListShape.of(related).stream().anyMatch(shape -> shape.asBroken(name) != null))
                .flatMap(related ->
                        related.stream().filter(key -> key.indexOf('[') > 0).limit(1))
                .toList();
    }
}
