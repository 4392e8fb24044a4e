package dev.confab.internal.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Bounds the tombstones of the store as a whole, from {@link Rules#TOMBSTONES} on. Each namespace keeps its newest one, from which a snapshot
 * takes its revision; the others are spare. Versions follow from tombstones, so the result depends on the state alone. Pure.
 */
final class Tombstones {

    static final int SPARE_MAX = 20_000;

    private Tombstones() {}

    static int spare(Namespace namespace) {
        return Math.max(0, namespace.tombstones().size() - 1);
    }

    static long spare(State state) {
        long[] sum = {0};
        state.forEachNamespace((name, namespace) -> sum[0] += spare(namespace));
        return sum[0];
    }

    /**
     * Returns the namespaces with at most half of {@link #SPARE_MAX}. Those with the most lose theirs first, so that a busy tenant leaves
     * the others alone, and those with a scheduled change last, since that is checked against the items that were removed after it.
     */
    static PersistentMap<Namespace> pruned(State state) {
        Set<String> scheduled = state.namespace(SystemNamespaces.SCHEDULED).keys().stream()
                .flatMap(id -> ScheduleIndex.scheduled(state, id).stream())
                .flatMap(change -> change.namespaces().stream())
                .collect(Collectors.toSet());
        List<String> names = new ArrayList<>(state.namespaceNames());
        names.sort(Comparator.<String, Boolean>comparing(scheduled::contains)
                .thenComparingInt(name -> -spare(state.namespace(name))));
        PersistentMap.Edit<Namespace> pruned = state.namespaces().edit();
        long left = spare(state);
        for (String name : names) {
            Namespace namespace = state.namespace(name);
            if (left > SPARE_MAX / 2 && spare(namespace) > 0) {
                left -= spare(namespace);
                pruned.put(name, namespace.withNewestTombstones(1));
            }
        }
        return pruned.build();
    }
}
