package dev.confab.internal.history;

import dev.confab.history.AuditChange;
import dev.confab.history.AuditEntry;
import dev.confab.history.AuditPage;
import dev.confab.history.HistoryPage;
import dev.confab.history.HistoryRange;
import dev.confab.history.PastCommit;
import dev.confab.history.PastView;
import dev.confab.internal.history.StoredLabelSnapshots.Copy;
import dev.confab.internal.state.State;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The reads of a node that keeps its whole history: each looks up where the commits lie, with the lock held, and then reads them without it.
 * Thread-safe; blocks on the disk.
 */
record LocalReads(HistoryStore history, RejectedRequests rejectedRequests) implements HistoryReads {

    @Override
    public long oldestReadable(String namespace) {
        return history.look(historyState -> historyState.index().oldestReadable(namespace));
    }

    @Override
    public void requireReadable(String namespace, long revision) {
        history.copyLabelled();
        history.check(historyState -> historyState.requireReadable(namespace, revision));
    }

    @Override
    public long revisionAt(String namespace, Instant time) {
        return history.look(historyState -> historyState.revisionAt(namespace, time));
    }

    @Override
    public List<Long> revisions(String namespace, @Nullable String key, HistoryRange range) {
        return history.look(state -> state.newestFirst(namespace, key, range).stream()
                .limit(range.commitsMax())
                .toList());
    }

    @Override
    public long recordBytesAt(String namespace, long revision) {
        return history.look(state ->
                state
                        .index()
                        .firstChangesAfter(
                                namespace, Math.max(revision, state.index().base()))
                        .stream()
                        .mapToLong(each -> state.index().body(each).length())
                        .sum());
    }

    @Override
    public List<CommitStamp> lastCommits(int max) {
        return history.look(state -> state.index().newestFirst(HistoryRange.last(max)).stream()
                .limit(max)
                .map(revision -> new CommitStamp(revision, state.index().millisOf(revision)))
                .toList());
    }

    @Override
    public void requireStoreReadable(long revision) {
        history.check(
                state -> state.requireReadable(STORE, revision, state.index().base()));
    }

    @Override
    public boolean isBeforeHistory(String namespace, long revision) {
        return history.look(state -> state.isOnlyKept(namespace, revision));
    }

    @Override
    public List<Integer> recordBytes(
            @Nullable String namespace, @Nullable String key, HistoryRange range, long bytesMax) {
        return history.look(state -> sizes(state, state.newestFirst(namespace, key, range), range, bytesMax));
    }

    @Override
    public List<Integer> auditBytes(HistoryRange range, @Nullable Predicate<String> names, long bytesMax) {
        return history.look(state -> sizes(state, audited(state, range, names), range, bytesMax));
    }

    private static List<Integer> sizes(HistoryState state, List<Long> found, HistoryRange range, long bytesMax) {
        List<Stretch> stretches = state.stretches();
        return HistoryReads.fitting(
                found.stream().limit(range.commitsMax()).toList(),
                revision -> HistoryState.body(stretches, revision).length(),
                bytesMax);
    }

    private static List<Long> audited(HistoryState state, HistoryRange range, @Nullable Predicate<String> names) {
        return names == null ? state.newestFirst(null, null, range) : state.newestNaming(names, range);
    }

    @Override
    public Optional<Long> newestDropped(HistoryRange range) {
        return history.look(state -> state.index().newestDropped(range));
    }

    @Override
    public Map<String, PastView> at(Map<String, Long> revisions) {
        String what = revisions.size() == 1 ? revisions.keySet().iterator().next() : STORE;
        return read(what, reading -> past(reading).views(revisions));
    }

    private PastNamespaces past(RecordReader reading) {
        return new PastNamespaces(new LocalValues(history, reading), reading);
    }

    @Override
    public HistoryPage page(String namespace, @Nullable String key, HistoryRange range) {
        return read(namespace, reading -> {
            Part part = history.look(
                    state -> Part.of(state, namespace, state.newestFirst(namespace, key, range), range, reading));
            List<PastCommit> commits = reading.commits(namespace, key, part.revisions(), part.rollbacks());
            List<PastCommit> whole = past(reading)
                    .withEffects(namespace, key, commits, part.holes().isEmpty());
            return new HistoryPage(whole, part.next(), part.oldest(), part.holes());
        });
    }

    @Override
    public void walk(Collection<String> namespaces, long upTo, Function<String, Consumer<PastCommit>> newConsumer) {
        read(STORE, reading -> {
            CommitWalk walk = new CommitWalk(upTo);
            for (String name : namespaces) {
                history.look(state -> {
                    reading.take(
                            state,
                            walk.add(name, range -> state.newestFirst(name, null, range), state.rollbacks(name)));
                    return walk;
                });
            }
            walk.run(reading, revision -> {}, newConsumer);
            return walk;
        });
    }

    @Override
    public boolean hasHole() {
        return history.look(state -> !state.holes().isEmpty());
    }

    @Override
    public AuditPage audit(HistoryRange range, @Nullable Predicate<String> names) {
        return read(STORE, reading -> {
            Part part = history.look(state -> Part.of(state, null, audited(state, range, names), range, reading));
            List<AuditEntry> entries = new ArrayList<>();
            for (long revision : part.revisions()) {
                entries.add(AuditEntries.of(
                        reading.recorded(revision), at -> history.look(state -> state.settingsBefore(at))));
            }
            entries.addAll(rejectedRequests.between(part.after(), range.upTo()));
            entries.sort(AuditEntries.NEWEST_FIRST);
            return new AuditPage(entries, part.next(), part.oldest(), part.holes());
        });
    }

    @Override
    public Optional<CommitStamp> stamp(long revision) {
        return history.look(state -> state.stretchOf(revision)
                .map(stretch -> new CommitStamp(revision, stretch.index().millisOf(revision))));
    }

    @Override
    public Optional<AuditEntry> scan(CommitStamp commit, Consumer<AuditChange> action) {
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

        /** @param found one more than fit if there are more */
        static Part of(
                HistoryState state,
                @Nullable String namespace,
                List<Long> found,
                HistoryRange range,
                RecordReader reading) {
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

    @Override
    public Backup backup() {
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
                    throw HistoryReads.unreadable(what, e);
                }
            }
        }
    }
}
