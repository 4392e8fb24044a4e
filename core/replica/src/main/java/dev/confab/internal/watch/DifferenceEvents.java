package dev.confab.internal.watch;

import dev.confab.internal.state.EntryTable;
import dev.confab.internal.state.Namespace;
import dev.confab.model.Condition;
import dev.confab.model.VersionedValue;
import dev.confab.watch.KeyChange;
import dev.confab.watch.WatchEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes the events that stand in for commits. May cost time in proportion to the keys of the namespace, so it runs where
 * the listener runs, never on the node loop.
 */
final class DifferenceEvents {

    private final Selection selection;
    private final Namespace from;
    private final Namespace to;
    private final Map<String, Optional<VersionedValue>> replaced;
    private final NavigableMap<String, KeyChange> changes = new TreeMap<>();

    private DifferenceEvents(Selection selection, DeliveredState from, NamespaceView to) {
        this.selection = selection;
        this.from = from.view().valuesFor(selection);
        this.to = to.valuesFor(selection);
        this.replaced = from.replaced(selection);
    }

    /**
     * Returns what leads from the one to the other; empty where no matching key differs in value or version. A value out of a
     * bundle has no version to differ in, nor has a candidate.
     */
    static Optional<WatchEvent> between(Selection selection, DeliveredState from, NamespaceView to) {
        List<KeyChange> changes = new DifferenceEvents(selection, from, to).changes();
        return changes.isEmpty()
                ? Optional.empty()
                : Optional.of(WatchEventAccess.EVENT.get().computed(WatchEvent.Kind.DIFFERENCE, false, to, changes));
    }

    /** Returns all matching values of the view. */
    static WatchEvent whole(WatchEvent.Kind kind, Selection selection, NamespaceView view) {
        NavigableMap<String, KeyChange> values = new TreeMap<>();
        selection.forEach(
                view.valuesFor(selection), (key, value) -> values.put(key, CommitChanges.change(key, null, value)));
        return WatchEventAccess.EVENT.get().computed(kind, true, view, new ArrayList<>(values.values()));
    }

    private List<KeyChange> changes() {
        if (from != to) {
            compareTables(from.values(), to.values());
        }
        replaced.keySet().forEach(this::compare);
        return new ArrayList<>(changes.values());
    }

    private void compareTables(EntryTable before, EntryTable after) {
        if (selection instanceof Selection.Prefix && after.isCloseTo(before)) {
            after.keysDifferingFrom(before).stream().filter(selection::matches).forEach(this::compare);
        } else {
            selection.forEach(to, (key, value) -> compare(key));
            selection.forEach(from, (key, value) -> compare(key));
        }
    }

    private void compare(String key) {
        VersionedValue before = before(key);
        VersionedValue after = to.lookup(key);
        boolean isSame = before == after
                || before != null
                        && after != null
                        && (before.version() == after.version() || before.version() == Condition.ABSENT)
                        && before.value().equals(after.value());
        if (!isSame) {
            changes.put(key, CommitChanges.change(key, before, after));
        }
    }

    private @Nullable VersionedValue before(String key) {
        Optional<VersionedValue> undone = replaced.get(key);
        return undone == null ? from.lookup(key) : undone.orElse(null);
    }
}
