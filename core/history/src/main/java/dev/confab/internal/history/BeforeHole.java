package dev.confab.internal.history;

import dev.confab.history.HistoryRange;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.CompactionRevisions;
import dev.confab.internal.state.Namespace;
import dev.confab.model.VersionedValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Works out a namespace at a revision before a hole of the history. A key is known if a commit on this side of the hole changed it, or if
 * its revision or version shows that the hole does not matter.
 *
 * @param end the last revision before the hole
 * @param isWhole whether the history has all commits of the namespace up to there
 * @param revisions all that it has of the namespace from the hole before that one on, oldest first
 */
record BeforeHole(String namespace, long revision, long end, boolean isWhole, Namespace present, List<Long> revisions) {

    /** Empty unless the revision lies before the present history, and the commits from it to a hole are there. Called with the lock held. */
    static Optional<BeforeHole> of(HistoryState state, String namespace, long revision, RecordReader reading) {
        if (!state.isOnlyKept(namespace, revision) || revision < CompactionRevisions.of(state.latest(), namespace)) {
            return Optional.empty();
        }
        List<HistoryRange> holes = state.holes();
        List<Stretch> stretches = state.stretches();
        long end = holes.stream()
                .mapToLong(HistoryRange::after)
                .filter(after -> after >= revision)
                .min()
                .orElse(state.latest().revision());
        long start = holes.stream()
                .mapToLong(HistoryRange::upTo)
                .filter(upTo -> upTo <= end)
                .max()
                .orElse(stretches.get(stretches.size() - 1).after());
        List<Long> revisions = new ArrayList<>();
        for (Stretch stretch : stretches) {
            NamespaceIndex own = stretch.index().namespace(namespace);
            if (own != null && stretch.upTo() > start) {
                start = Math.max(start, own.floor() > stretch.after() ? own.floor() : 0);
                IntStream.range(0, own.commits())
                        .mapToLong(own::revisionOf)
                        .filter(stretch::has)
                        .forEach(revisions::add);
            }
        }
        long from = start;
        revisions.removeIf(each -> each <= from);
        Collections.sort(revisions);
        reading.take(state, revisions);
        return revision < start
                ? Optional.empty()
                : Optional.of(new BeforeHole(
                        namespace, revision, end, start <= 1, state.latest().namespace(namespace), revisions));
    }

    /** Returns the values; empty if the hole hides some. Blocks on the disk. */
    Optional<Namespace> read(RecordReader reading) throws IOException {
        Map<String, @Nullable VersionedValue> known = new HashMap<>();
        Map<String, Trace> later = new HashMap<>();
        Set<String> settled = new HashSet<>();
        for (long each : revisions) {
            CommitRecord record = reading.recorded(each);
            List<Change> changes = record.commit().changes();
            for (int i = 0; i < changes.size(); i++) {
                Change change = changes.get(i);
                VersionedValue old = record.replaced().get(i);
                if (!change.namespace().equals(namespace)) {
                    continue;
                }
                if (each <= revision) {
                    known.put(
                            change.key(),
                            change.value()
                                    .map(text -> new VersionedValue(text, change.version(), each))
                                    .orElse(null));
                } else if (each > end) {
                    later.putIfAbsent(change.key(), new Trace(old, change.version() == 1));
                } else if (settled.add(change.key())) {
                    known.put(change.key(), old);
                }
            }
        }
        if (!isWhole && !infer(known, later)) {
            return Optional.empty();
        }
        return Optional.of(Namespace.of(Map.of()).with(known));
    }

    /** The first that is known of a key after the hole: its value, or that it had none, and whether it never had one. */
    private record Trace(@Nullable VersionedValue value, boolean isNew) {}

    /** Adds the keys that no commit before the hole changed, and returns whether all of them are known. */
    private boolean infer(Map<String, @Nullable VersionedValue> known, Map<String, Trace> later) {
        List<Long> removals = new ArrayList<>();
        present.forEach((key, value) -> later.putIfAbsent(key, new Trace(value, false)));
        present.tombstones().forEach((key, removed) -> {
            later.putIfAbsent(key, new Trace(null, removed.revision() <= end));
            removals.add(removed.revision());
        });
        later.keySet().removeAll(known.keySet());
        for (Map.Entry<String, Trace> key : later.entrySet()) {
            VersionedValue value = key.getValue().value();
            if (value != null && value.revision() <= end) {
                known.put(key.getKey(), value);
            } else if (value == null ? !key.getValue().isNew() : value.version() > 1) {
                return false;
            }
        }
        // The oldest tombstones are pruned first.
        return present.versionFloor() == 0
                || present.revision() <= end
                || removals.stream().anyMatch(each -> each <= end);
    }
}
