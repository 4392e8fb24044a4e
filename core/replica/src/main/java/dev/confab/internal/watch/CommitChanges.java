package dev.confab.internal.watch;

import dev.confab.internal.replica.GroupedCommit;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.replica.RecentCommit;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.Condition;
import dev.confab.model.VersionedValue;
import dev.confab.watch.KeyChange;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The changes of one commit with the values that they replaced, by namespace and key. Immutable. */
record CommitChanges(GroupedCommit grouped, IntFunction<Optional<VersionedValue>> replaced) {

    static CommitChanges of(State before, Commit commit) {
        List<Change> changes = commit.changes();
        return new CommitChanges(new GroupedCommit(commit), index -> {
            Change change = changes.get(index);
            return before.namespace(change.namespace()).get(change.key());
        });
    }

    static CommitChanges of(RecentCommit recent) {
        return new CommitChanges(recent.grouped(), recent::replaced);
    }

    /** What a commit did to the values that count in layers, by key. */
    static NavigableMap<String, KeyChange> of(LayeredView.Step step) {
        NavigableMap<String, KeyChange> byKey = new TreeMap<>();
        for (String key : step.keys()) {
            byKey.put(
                    key,
                    change(
                            key,
                            step.before().values().lookup(key),
                            step.after().values().lookup(key)));
        }
        return byKey;
    }

    /** What a commit did to the value that layers have for that key in any spelling. */
    static NavigableMap<String, KeyChange> of(LayeredView.Step step, String key) {
        if (step.keys().isEmpty()) {
            return new TreeMap<>();
        }
        VersionedValue before = step.before().keys().lookup(key);
        VersionedValue after = step.after().keys().lookup(key);
        return new TreeMap<>(Objects.equals(before, after) ? Map.of() : Map.of(key, change(key, before, after)));
    }

    /** The change of a key between two values, each null if the key does not exist. */
    static KeyChange change(String key, @Nullable VersionedValue before, @Nullable VersionedValue after) {
        return new KeyChange(
                key,
                Optional.ofNullable(before).map(VersionedValue::value),
                Optional.ofNullable(after).map(VersionedValue::value),
                after == null ? Condition.ABSENT : after.version());
    }

    Commit commit() {
        return grouped.commit();
    }

    /** Those in which it changed values or candidates. */
    Set<String> namespaces() {
        Set<String> names = new LinkedHashSet<>();
        grouped.namespaces()
                .forEach(
                        name -> names.add(SystemNamespaces.isCandidates(name) ? SystemNamespaces.subject(name) : name));
        return names;
    }

    NavigableMap<String, KeyChange> in(String namespace) {
        NavigableMap<String, KeyChange> byKey = new TreeMap<>();
        for (int index : grouped.in(namespace)) {
            KeyChange change = at(index);
            byKey.put(change.key(), change);
        }
        return byKey;
    }

    /** Those of the selected keys, sorted. The others cost nothing. */
    List<KeyChange> in(String namespace, Selection selection) {
        return selection.of(grouped.byKey(namespace)).stream().map(this::at).toList();
    }

    private KeyChange at(int index) {
        Change change = commit().changes().get(index);
        Optional<String> old = replaced.apply(index).map(VersionedValue::value);
        return new KeyChange(change.key(), old, change.value(), change.version());
    }
}
