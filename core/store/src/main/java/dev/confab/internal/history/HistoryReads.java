package dev.confab.internal.history;

import dev.confab.history.AuditChange;
import dev.confab.history.AuditEntry;
import dev.confab.history.AuditPage;
import dev.confab.history.HistoryPage;
import dev.confab.history.HistoryRange;
import dev.confab.history.PastCommit;
import dev.confab.history.PastView;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is read out of the commits themselves: each read looks up where they lie, with the lock held, and then reads them without it.
 * Thread-safe; blocks on the disk.
 */
final class HistoryReads {

    /** What errors call all namespaces together. */
    static final String STORE = "the store";

    private final HistoryStateAccess history;
    private final RejectedRequests rejectedRequests;

    HistoryReads(HistoryStateAccess history, RejectedRequests rejectedRequests) {
        this.history = history;
        this.rejectedRequests = rejectedRequests;
    }

    /** Those namespaces as they were, each at that revision; a commit that changed many of them is read once. */
    Map<String, PastView> at(Map<String, Long> revisions) {
        String what = revisions.size() == 1 ? revisions.keySet().iterator().next() : STORE;
        return read(what, reading -> {
            Map<String, PastView> views = new LinkedHashMap<>();
            for (Map.Entry<String, Long> asked : revisions.entrySet()) {
                views.put(asked.getKey(), at(asked.getKey(), asked.getValue(), reading));
            }
            return views;
        });
    }

    private PastView at(String namespace, long revision, RecordReader reading) throws IOException {
        AtRevision found = history.look(historyState -> AtRevision.of(historyState, namespace, revision, reading));
        StoredLabelSnapshots.Copy labelled = found.labelled();
        Namespace then = labelled == null
                ? found.present().with(reading.replaced(namespace, found.changed()))
                : LabelSnapshotCopier.read(labelled).namespace();
        return PastViewAccess.VIEW.get().create(namespace, revision, then);
    }

    /** @param labelled null where the index leads there; then what changed since, by the first commits that did it */
    private record AtRevision(
            Namespace present, NavigableMap<Long, List<String>> changed, StoredLabelSnapshots.@Nullable Copy labelled) {

        static AtRevision of(HistoryState historyState, String namespace, long revision, RecordReader reading) {
            long oldest = historyState.oldestReadable(namespace);
            StoredLabelSnapshots.Copy labelled = revision < oldest
                    ? historyState.labelSnapshots().copies().of(new LabelSnapshot.Place(namespace, revision))
                    : null;
            historyState.requireReadable(namespace, revision, labelled == null ? oldest : revision);
            NavigableMap<Long, List<String>> changed =
                    labelled == null ? historyState.index().firstChangesAfter(namespace, revision) : new TreeMap<>();
            reading.take(historyState.index(), changed.keySet());
            return new AtRevision(historyState.latest().namespace(namespace), changed, labelled);
        }
    }

    /** The commits that changed that namespace, or that key of it. */
    HistoryPage page(String namespace, @Nullable String key, HistoryRange range) {
        return read(namespace, reading -> {
            OfNamespace found =
                    history.look(historyState -> OfNamespace.of(historyState, namespace, key, range, reading));
            Part part = Part.of(range, found.revisions());
            List<PastCommit> commits = reading.commits(namespace, key, part.revisions(), found.rollbacks());
            return new HistoryPage(commits, part.next(), found.oldest());
        });
    }

    private record OfNamespace(long oldest, List<Long> revisions, List<Rollbacks.Made> rollbacks) {

        static OfNamespace of(
                HistoryState historyState,
                String namespace,
                @Nullable String key,
                HistoryRange range,
                RecordReader reading) {
            NamespaceIndex index = historyState.index().namespace(namespace);
            List<Long> revisions = index == null ? List.of() : index.newestFirst(key, range);
            reading.take(historyState.index(), revisions);
            return new OfNamespace(
                    historyState.oldestReadable(namespace),
                    revisions,
                    historyState.index().rollbacks(namespace));
        }
    }

    /** What was done to any namespace, and what was refused meanwhile. */
    AuditPage audit(HistoryRange range) {
        return read(STORE, reading -> {
            OfStore found = history.look(historyState -> OfStore.of(historyState, range, reading));
            Part part = Part.of(range, found.revisions());
            List<AuditEntry> entries = new ArrayList<>();
            reading.recorded(part.revisions()).forEach(commitRecord -> entries.add(AuditEntries.of(commitRecord)));
            long after = part.next().map(HistoryRange::upTo).orElse(range.after());
            entries.addAll(rejectedRequests.between(after, range.upTo()));
            entries.sort(AuditEntries.NEWEST_FIRST);
            return new AuditPage(entries, part.next(), found.oldest());
        });
    }

    List<Integer> recordBytes(@Nullable String namespace, @Nullable String key, HistoryRange range) {
        return history.look(historyState -> {
            HistoryIndex index = historyState.index();
            return revisions(index, namespace, key, range)
                    .map(revision -> index.body(revision).length())
                    .toList();
        });
    }

    List<Long> revisions(String namespace, @Nullable String key, HistoryRange range) {
        return history.look(
                state -> revisions(state.index(), namespace, key, range).toList());
    }

    private static Stream<Long> revisions(
            HistoryIndex index, @Nullable String namespace, @Nullable String key, HistoryRange range) {
        List<Long> revisions = namespace == null
                ? index.newestFirst(range)
                : Optional.ofNullable(index.namespace(namespace))
                        .map(own -> own.newestFirst(key, range))
                        .orElse(List.of());
        return revisions.stream().limit(range.commitsMax());
    }

    List<CommitStamp> lastCommits(int max) {
        return history.look(historyState -> historyState.index().newestFirst(HistoryRange.last(max)).stream()
                .limit(max)
                .map(revision -> new CommitStamp(revision, historyState.index().millisOf(revision)))
                .toList());
    }

    Optional<AuditEntry> scan(CommitStamp commit, Consumer<AuditChange> action) {
        return read(STORE, unused -> RecordScan.scan(history.look(state -> body(state.index(), commit)), action));
    }

    private static RecordLocation body(HistoryIndex index, CommitStamp commit) {
        long revision = commit.revision();
        boolean isKept =
                revision > index.base() && revision <= index.last() && index.millisOf(revision) == commit.timeMillis();
        return isKept ? index.body(revision) : RecordLocation.NONE;
    }

    private record OfStore(long oldest, List<Long> revisions) {

        static OfStore of(HistoryState historyState, HistoryRange range, RecordReader reading) {
            List<Long> revisions = historyState.index().newestFirst(range);
            reading.take(historyState.index(), revisions);
            return new OfStore(historyState.index().base(), revisions);
        }
    }

    /**
     * What fits into one page.
     *
     * @param next where the rest begins
     */
    private record Part(List<Long> revisions, Optional<HistoryRange> next) {

        /** @param found newest first, one more than fit if there are more */
        static Part of(HistoryRange range, List<Long> found) {
            int max = range.commitsMax();
            return found.size() <= max
                    ? new Part(found, Optional.empty())
                    : new Part(found.subList(0, max), Optional.of(range.upTo(found.get(max))));
        }
    }

    /** The present state with all commits that led to it, as far back as none is missing, and all labelled copies. */
    Backup backup() {
        return read(STORE, reading -> {
            Whole found = history.look(historyState -> Whole.of(historyState, reading));
            List<LabelSnapshot> labelled = new ArrayList<>();
            for (StoredLabelSnapshots.Copy copy : found.labelled()) {
                labelled.add(LabelSnapshotCopier.read(copy));
            }
            return new Backup(
                    found.present(), found.from(), found.fromMillis(), reading.bytes(found.revisions()), labelled);
        });
    }

    private record Whole(
            State present, long from, long fromMillis, List<Long> revisions, List<StoredLabelSnapshots.Copy> labelled) {

        static Whole of(HistoryState historyState, RecordReader reading) {
            HistoryIndex index = historyState.index();
            // Without the founding, a restored node could not prove the next commit to its peers.
            boolean hasFounding = index.wholeFrom() == 1 && !(index.body(1) instanceof RecordLocation.Gone);
            long from = hasFounding ? 0 : index.wholeFrom();
            List<Long> revisions =
                    LongStream.rangeClosed(from + 1, index.last()).boxed().toList();
            reading.take(index, revisions);
            return new Whole(
                    historyState.latest(),
                    from,
                    hasFounding ? 0 : index.millisOf(from),
                    revisions,
                    historyState.labelSnapshots().copies().all());
        }
    }

    private interface Read<T> {
        T from(RecordReader reading) throws IOException;
    }

    /** A file may be dropped just when it is to be read: the index does not lead there the second time. */
    private <T> T read(String what, Read<T> read) {
        try (RecordReader reading = new RecordReader()) {
            return read.from(reading);
        } catch (NoSuchFileException e) {
            return readAgain(what, read);
        } catch (IOException e) {
            throw unreadable(what, e);
        }
    }

    private <T> T readAgain(String what, Read<T> read) {
        try (RecordReader reading = new RecordReader()) {
            return read.from(reading);
        } catch (IOException e) {
            throw unreadable(what, e);
        }
    }

    private static UncheckedIOException unreadable(String what, IOException cause) {
        return new UncheckedIOException("the history of " + what + " could not be read", cause);
    }
}
