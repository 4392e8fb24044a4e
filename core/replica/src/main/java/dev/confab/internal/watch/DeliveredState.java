package dev.confab.internal.watch;

import dev.confab.internal.replica.RecentCommit;
import dev.confab.internal.state.Change;
import dev.confab.model.VersionedValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a listener has heard of: the values of a namespace, less the commits that it has not heard of yet. Immutable.
 *
 * @param undone the commits that led to the view and are to be taken back, oldest first; empty as a rule
 */
record DeliveredState(NamespaceView view, List<RecentCommit> undone) {

    static DeliveredState of(NamespaceView view) {
        return new DeliveredState(view, List.of());
    }

    /** What the view was before those commits. */
    static DeliveredState before(List<RecentCommit> commits, NamespaceView view) {
        return new DeliveredState(view, commits);
    }

    /** Returns what each selected key that the undone commits touched was before the first of them. Decodes them. */
    Map<String, Optional<VersionedValue>> replaced(Selection selection) {
        Map<String, Optional<VersionedValue>> replaced = new HashMap<>();
        for (RecentCommit recent : undone) {
            List<Change> changes = recent.commit().changes();
            for (int i : selection.of(recent.grouped().byKey(view.namespace()))) {
                replaced.putIfAbsent(changes.get(i).key(), recent.replaced(i));
            }
        }
        return replaced;
    }
}
