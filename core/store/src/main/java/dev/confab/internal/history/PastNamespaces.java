package dev.confab.internal.history;

import dev.confab.history.HistoryGoneException;
import dev.confab.history.KeyMove;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.SystemNamespaces;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Rebuilds namespaces as they were, with their order and expiries, for one read. Blocks on the disk. */
record PastNamespaces(HistoryStore history, RecordReader reading) {

    NamespaceContent at(String namespace, long revision) throws IOException {
        Namespace values = valuesAt(namespace, revision);
        NamespaceContent present = present(namespace);
        Namespace order = partAt(present.order(), SystemNamespaces.order(namespace), revision);
        // A label keeps the order too, so one without it is from before the first.
        boolean wasSorted = order == null
                && present.order() != null
                && history.look(state -> state.labelled(namespace, revision) != null);
        return new NamespaceContent(
                values,
                wasSorted ? Namespace.of(Map.of()) : order,
                partAt(present.expiries(), SystemNamespaces.expiry(namespace), revision));
    }

    /**
     * Returns the moves of those commits by their revision, as far as the history knows them.
     *
     * @param hasNoHoles whether no commit of the namespace lies between them, so that each can be undone to reach the next
     */
    Map<Long, List<KeyMove>> moves(String namespace, List<Long> newestFirst, boolean hasNoHoles) throws IOException {
        Map<Long, List<KeyMove>> moves = new HashMap<>();
        Namespace order = present(namespace).order();
        if (order == null || (order.size() == 0 && order.revision() == 0)) {
            return moves;
        }
        NamespaceContent after = null;
        for (long revision : newestFirst) {
            try {
                after = after != null && hasNoHoles ? after : at(namespace, revision);
            } catch (HistoryGoneException e) {
                continue;
            }
            NamespaceContent before = new NamespaceContent(
                    undone(after.values(), namespace, revision),
                    after.order() == null ? null : undone(after.order(), SystemNamespaces.order(namespace), revision),
                    null);
            moves.put(revision, before.movesTo(after));
            after = before;
        }
        return moves;
    }

    /** An unchanged part stays the same object, which has its order decoded. */
    private Namespace undone(Namespace after, String name, long revision) throws IOException {
        var replaced = reading.replaced(name, List.of(revision));
        return replaced.isEmpty() ? after : after.with(replaced);
    }

    private NamespaceContent present(String namespace) {
        return history.look(state -> NamespaceContent.of(state.latest(), namespace));
    }

    private @Nullable Namespace partAt(@Nullable Namespace present, String name, long revision) throws IOException {
        try {
            return present == null || present.revision() <= revision ? present : valuesAt(name, revision);
        } catch (HistoryGoneException e) {
            return null;
        }
    }

    private Namespace valuesAt(String namespace, long revision) throws IOException {
        Optional<BeforeHole> earlier = history.look(state -> BeforeHole.of(state, namespace, revision, reading));
        Optional<Namespace> inferred =
                earlier.isEmpty() ? Optional.empty() : earlier.get().read(reading);
        if (inferred.isPresent()) {
            return inferred.get();
        }
        AtRevision found = history.look(historyState -> AtRevision.of(historyState, namespace, revision, reading));
        StoredLabelSnapshots.Copy labelled = found.labelled();
        return labelled == null
                ? found.present().with(reading.replaced(namespace, found.changed()))
                : labelled.read().namespace();
    }

    /** @param labelled null where the index leads there; then the first commits that changed each key since */
    private record AtRevision(Namespace present, List<Long> changed, StoredLabelSnapshots.@Nullable Copy labelled) {

        static AtRevision of(HistoryState historyState, String namespace, long revision, RecordReader reading) {
            long oldest = historyState.index().oldestReadable(namespace);
            StoredLabelSnapshots.Copy labelled = revision < oldest ? historyState.labelled(namespace, revision) : null;
            historyState.requireReadable(namespace, revision, labelled == null ? oldest : revision);
            List<Long> changed =
                    labelled == null ? historyState.index().firstChangesAfter(namespace, revision) : List.of();
            reading.take(historyState.index(), changed);
            return new AtRevision(historyState.latest().namespace(namespace), changed, labelled);
        }
    }
}
