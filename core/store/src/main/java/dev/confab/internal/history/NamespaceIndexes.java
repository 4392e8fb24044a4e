package dev.confab.internal.history;

import dev.confab.internal.state.Commit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The index of each namespace that a commit changed which is still here. Confined to the history's lock. */
final class NamespaceIndexes {

    private final Map<String, NamespaceIndex> byName = new HashMap<>();

    /** Takes in a commit from behind the last one, and returns the namespaces that it changed. */
    List<NamespaceIndex> add(Commit commit) {
        List<NamespaceIndex> changed = new ArrayList<>(1);
        commit.changesByNamespace().forEach((name, changes) -> {
            NamespaceIndex namespace = ofOrNew(name);
            namespace.add(commit.revision(), changes);
            changed.add(namespace);
        });
        return changed;
    }

    /**
     * Takes in a commit from before the first one, and returns the namespaces that it changed.
     *
     * @param commitsMax a namespace that has so many already does not need it
     */
    List<NamespaceIndex> addFirst(Commit commit, int commitsMax) {
        List<NamespaceIndex> changed = new ArrayList<>(1);
        commit.changesByNamespace().forEach((name, changes) -> {
            NamespaceIndex namespace = ofOrNew(name);
            boolean isReadable = namespace.floor() < commit.revision();
            if (isReadable && namespace.commits() < commitsMax) {
                namespace.addFirst(commit.revision(), changes);
            } else {
                namespace.raise(commit.revision());
            }
            changed.add(namespace);
        });
        return changed;
    }

    /** The commit of that revision, the first of all, goes. */
    void dropFirst(NamespaceIndex namespace, long revision) {
        if (namespace.floor() < revision) {
            namespace.dropOldest();
        }
        if (namespace.commits() == 0 && namespace.floor() <= revision) {
            byName.remove(namespace.name()); // what it says of the oldest revision, the base says now
        }
    }

    void clear() {
        byName.clear();
    }

    /** In no particular order. */
    Collection<NamespaceIndex> all() {
        return byName.values();
    }

    NamespaceIndex ofOrNew(String name) {
        return byName.computeIfAbsent(name, NamespaceIndex::new);
    }

    @Nullable
    NamespaceIndex of(String name) {
        return byName.get(name);
    }

    /** The highest revision of which that namespace has lost the commit; 0 where it has all that are here. */
    long floor(String name) {
        NamespaceIndex namespace = byName.get(name);
        return namespace == null ? 0 : namespace.floor();
    }
}
