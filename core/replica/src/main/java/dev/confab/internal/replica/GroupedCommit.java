package dev.confab.internal.replica;

import dev.confab.internal.state.Change;
import dev.confab.internal.state.Commit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A commit with its changes by namespace: whoever follows one of many namespaces does not go through the changes of all. Thread-safe;
 * nobody changes what it returns.
 */
public final class GroupedCommit {

    private final Commit commit;
    private final Map<String, List<Integer>> byNamespace = new LinkedHashMap<>();
    private final Map<String, NavigableMap<String, Integer>> byKey = new ConcurrentHashMap<>();

    public GroupedCommit(Commit commit) {
        this.commit = commit;
        List<Change> changes = commit.changes();
        for (int i = 0; i < changes.size(); i++) {
            byNamespace
                    .computeIfAbsent(changes.get(i).namespace(), name -> new ArrayList<>())
                    .add(i);
        }
    }

    public Commit commit() {
        return commit;
    }

    /** The namespaces that it changed, in the order of their first changes. */
    public Set<String> namespaces() {
        return byNamespace.keySet();
    }

    /** The indexes, in {@link Commit#changes}, of the changes to that namespace. */
    public List<Integer> in(String namespace) {
        return byNamespace.getOrDefault(namespace, List.of());
    }

    /** The same by key. Sorted by the first caller, for all who follow some keys of a large commit. */
    public NavigableMap<String, Integer> byKey(String namespace) {
        if (!byNamespace.containsKey(namespace)) {
            return Collections.emptyNavigableMap();
        }
        return byKey.computeIfAbsent(namespace, name -> {
            NavigableMap<String, Integer> indexes = new TreeMap<>();
            in(name).forEach(index -> indexes.put(commit.changes().get(index).key(), index));
            return indexes;
        });
    }
}
