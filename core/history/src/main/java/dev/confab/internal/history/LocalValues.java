package dev.confab.internal.history;

import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Past values out of this node's own index, kept commits and labelled copies, for one read. Blocks on the disk. */
record LocalValues(HistoryStore history, RecordReader reading) implements PastNamespaces.Values {

    @Override
    public State latest() {
        return history.look(HistoryState::latest);
    }

    @Override
    public boolean isLabelled(String namespace, long revision) {
        return history.look(state -> state.labelled(namespace, revision) != null);
    }

    @Override
    public Namespace at(String namespace, long revision) throws IOException {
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
