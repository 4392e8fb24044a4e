package dev.confab.internal.history;

import dev.confab.history.AuditChange;
import dev.confab.history.AuditEntry;
import dev.confab.history.AuditPage;
import dev.confab.history.HistoryPage;
import dev.confab.history.HistoryRange;
import dev.confab.history.KeyMove;
import dev.confab.history.PastCommit;
import dev.confab.history.PastView;
import dev.confab.internal.history.StoredLabelSnapshots.Copy;
import dev.confab.internal.state.State;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * What is read out of the commits themselves: each read looks up where they lie, with the lock held, and then reads them without it.
 * Thread-safe; blocks on the disk.
 */
record HistoryReads(HistoryStore history, RejectedRequests rejectedRequests) {

    /** What errors call all namespaces together. */
    static final String STORE = "the store";

    /** Those namespaces as they were, each at that revision; a commit that changed many of them is read once. */
    Map<String, PastView> at(Map<String, Long> revisions) {
        String what = revisions.size() == 1 ? revisions.keySet().iterator().next() : STORE;
        return read(what, reading -> {
            Map<String, PastView> views = new LinkedHashMap<>();
            for (Map.Entry<String, Long> asked : revisions.entrySet()) {
                String name = asked.getKey();
                NamespaceContent then = new PastNamespaces(history, reading).at(name, asked.getValue());
                views.put(name, PastViewAccess.VIEW.get().create(name, asked.getValue(), then, HistoryDecryptor.NONE));
            }
            return views;
        });
    }

    /** The commits that changed that namespace, or that key of it. */
    HistoryPage page(String namespace, @Nullable String key, HistoryRange range) {
        return read(namespace, reading -> {
            Part part = history.look(state -> Part.of(state, namespace, key, range, reading));
            Map<Long, List<KeyMove>> moves = key == null
                    ? new PastNamespaces(history, reading)
                            .moves(namespace, part.revisions(), part.holes().isEmpty())
                    : Map.of();
            List<PastCommit> commits = reading.commits(namespace, key, part.revisions(), part.rollbacks());
            for (PastCommit commit : commits) {
                List<KeyMove> own = moves.getOrDefault(commit.revision(), List.of());
                new Effects(own, reading.expiries(namespace, key, commit.revision())).attachTo(commit);
            }
            return Holes.attach(new HistoryPage(commits, part.next(), part.oldest()), part.holes());
        });
    }

    /** What was done to any namespace, and what was refused meanwhile. */
    AuditPage audit(HistoryRange range) {
        return read(STORE, reading -> {
            Part part = history.look(state -> Part.of(state, null, null, range, reading));
            List<AuditEntry> entries = new ArrayList<>();
            for (long revision : part.revisions()) {
                entries.add(AuditEntries.of(reading.recorded(revision)));
            }
            entries.addAll(rejectedRequests.between(part.after(), range.upTo()));
            entries.sort(AuditEntries.NEWEST_FIRST);
            return Holes.attach(new AuditPage(entries, part.next(), part.oldest()), part.holes());
        });
    }

    Optional<AuditEntry> scan(CommitStamp commit, Consumer<AuditChange> action) {
        return read(STORE, unused -> RecordScan.scan(history.look(state -> body(state, commit)), action));
    }

    private static RecordLocation body(HistoryState state, CommitStamp commit) {
        return state.stretchOf(commit.revision())
                .map(Stretch::index)
                .filter(index -> index.millisOf(commit.revision()) == commit.timeMillis())
                .map(index -> index.body(commit.revision()))
                .orElse(RecordLocation.NONE);
    }

    /**
     * What fits into one page.
     *
     * @param next where the rest begins
     * @param after the revision before those that the page spans
     * @param holes those that the page spans
     */
    private record Part(
            List<Long> revisions,
            Optional<HistoryRange> next,
            long after,
            List<HistoryRange> holes,
            long oldest,
            List<Rollbacks.Made> rollbacks) {

        static Part of(
                HistoryState state,
                @Nullable String namespace,
                @Nullable String key,
                HistoryRange range,
                RecordReader reading) {
            List<Long> found = state.newestFirst(namespace, key, range); // one more than fit if there are more
            reading.take(state, found);
            int max = range.commitsMax();
            boolean hasMore = found.size() > max;
            long after = hasMore ? found.get(max) : range.after();
            return new Part(
                    hasMore ? found.subList(0, max) : found,
                    hasMore ? Optional.of(range.upTo(after)) : Optional.empty(),
                    after,
                    state.holes().stream()
                            .filter(hole -> hole.after() < range.upTo() && hole.upTo() > after)
                            .toList(),
                    namespace == null ? state.index().base() : state.index().oldestReadable(namespace),
                    namespace == null ? List.of() : state.rollbacks(namespace));
        }
    }

    /** The present state with all commits that led to it, as far back as none is missing, and all labelled copies. */
    Backup backup() {
        return read(STORE, unused -> {
            Whole found = history.look(Whole::of);
            BackupParts parts = new BackupParts();
            try {
                for (RecordLocation record : found.records()) {
                    parts.pin(record);
                }
                int records = parts.size();
                for (Copy copy : found.labelled()) { // too many files to keep open
                    Path spool = copy.file() == null
                            ? BackupFile.TEMPORARY
                            : copy.file().resolveSibling(".");
                    parts.spool(copy.read().encode(), spool);
                }
                return parts.toBackup(found.present(), found.from(), found.millis(), records);
            } catch (IOException | RuntimeException | Error e) {
                parts.close();
                throw e;
            }
        });
    }

    private record Whole(State present, long from, long millis, List<RecordLocation> records, List<Copy> labelled) {

        static Whole of(HistoryState historyState) {
            HistoryIndex index = historyState.index();
            // Without the founding, a restored node could not prove the next commit to its peers.
            boolean hasFounding = index.wholeFrom() == 1 && !(index.body(1) instanceof RecordLocation.Gone);
            long from = hasFounding ? 0 : index.wholeFrom();
            return new Whole(
                    historyState.latest(),
                    from,
                    hasFounding ? 0 : index.millisOf(from),
                    LongStream.rangeClosed(from + 1, index.last())
                            .mapToObj(index::body)
                            .toList(),
                    historyState.labelSnapshots().copies().all());
        }
    }

    private interface Read<T> {
        T from(RecordReader reading) throws IOException;
    }

    /** A file may be dropped just when it is to be read: the index does not lead there the second time. */
    private <T> T read(String what, Read<T> read) {
        for (int attempt = 1; ; attempt++) {
            try (RecordReader reading = new RecordReader()) {
                return read.from(reading);
            } catch (IOException e) {
                if (attempt == 2 || !(e instanceof NoSuchFileException)) {
                    throw unreadable(what, e);
                }
            }
        }
    }

    static UncheckedIOException unreadable(String what, IOException cause) {
        return new UncheckedIOException("the history of " + what + " could not be read", cause);
    }
}
