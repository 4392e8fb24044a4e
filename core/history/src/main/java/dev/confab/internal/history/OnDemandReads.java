package dev.confab.internal.history;

import dev.confab.history.AuditChange;
import dev.confab.history.AuditEntry;
import dev.confab.history.AuditPage;
import dev.confab.history.HistoryPage;
import dev.confab.history.HistoryRange;
import dev.confab.history.HistoryUnavailableException;
import dev.confab.history.PastCommit;
import dev.confab.history.PastView;
import dev.confab.internal.history.BackupDownload.IfUnavailable;
import dev.confab.internal.history.LabelSnapshot.Place;
import dev.confab.internal.state.SystemNamespaces;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The reads of a node that keeps only the newest commits. Their results are those of {@link LocalReads} on a voter. Thread-safe; blocks on the network. */
record OnDemandReads(FetchSessions sessions, RejectedRequests rejectedRequests) implements HistoryReads {

    /** The records of a page may take an eighth of the heap: they are there as bytes and as objects. */
    private static final long PAGE_BYTES_MAX = Runtime.getRuntime().maxMemory() / 8;

    @Override
    public long oldestReadable(String namespace) {
        return sessions.read(past -> past.oldest(namespace));
    }

    @Override
    public void requireReadable(String namespace, long revision) {
        if (!sessions.read(past -> past.reaches(new Place(namespace, revision)))) {
            sessions.read(past -> past.at(namespace, revision)); // throws unless a peer has a labelled copy
        }
    }

    @Override
    public void requireStoreReadable(long revision) {
        if (!sessions.read(past -> past.reaches(new Place(SystemNamespaces.ALL_NAMESPACES, revision)))) {
            throw FetchedPast.gone(STORE, "revision " + revision, oldestReadable(SystemNamespaces.ALL_NAMESPACES));
        }
    }

    @Override
    public boolean isBeforeHistory(String namespace, long revision) {
        return sessions.read(
                past -> !past.isLabelled(namespace, revision) && !past.commits().reaches(revision));
    }

    @Override
    public long revisionAt(String namespace, Instant time) {
        long millis = time.toEpochMilli();
        return sessions.read(past -> {
            FetchedCommits commits = past.commits();
            long own = commits.ownBase();
            long low = commits.millisOf(own) <= millis ? own : commits.base();
            if (commits.millisOf(low) > millis) {
                throw FetchedPast.gone(namespace, time.toString(), low);
            }
            for (long high = past.latest().revision(); low < high; ) {
                long middle = (low + high + 1) >>> 1;
                if (commits.millisOf(middle) > millis) {
                    high = middle - 1;
                } else {
                    low = middle;
                }
            }
            return low;
        });
    }

    @Override
    public Map<String, PastView> at(Map<String, Long> revisions) {
        List<Place> places = new ArrayList<>();
        revisions.forEach(
                (name, revision) -> FetchedPast.withParts(name).forEach(part -> places.add(new Place(part, revision))));
        return sessions.read(past -> {
            past.rebuild(places);
            return new PastNamespaces(past, new RecordReader()).views(revisions);
        });
    }

    @Override
    public long recordBytesAt(String namespace, long revision) {
        return sessions.read(past ->
                past
                        .firstChanges(Stream.of(new Place(namespace, revision))
                                .filter(past::reaches)
                                .toList())
                        .keySet()
                        .stream()
                        .mapToLong(each -> past.commits().bytes(each).length)
                        .sum());
    }

    @Override
    public HistoryPage page(String namespace, @Nullable String key, HistoryRange range) {
        return sessions.read(past -> {
            List<Long> found = past.newestFirst(namespace, key, range);
            List<Long> shown = shown(found, range);
            RecordReader reading = load(shown, past.commits());
            List<Rollbacks.Made> rollbacks =
                    shown.isEmpty() ? List.of() : past.rollbacks(namespace, Collections.min(shown) - 1);
            List<PastCommit> commits = reading.commits(namespace, key, shown, rollbacks);
            List<PastCommit> whole =
                    new PastNamespaces(past, reading).withEffects(namespace, key, commits, /* hasNoHoles= */ true);
            return new HistoryPage(whole, next(found, range), past.oldest(namespace), List.of());
        });
    }

    @Override
    public void walk(Collection<String> namespaces, long upTo, Function<String, Consumer<PastCommit>> newConsumer) {
        sessions.read(past -> {
            CommitWalk walk = new CommitWalk(upTo);
            for (String name : namespaces) {
                var unused = walk.add(
                        name, range -> past.newestFirst(name, null, range), past.rollbacks(name, past.oldest(name)));
            }
            RecordReader reading = new RecordReader();
            walk.run(reading, revision -> reading.take(revision, past.commits().bytes(revision)), newConsumer);
            return walk;
        });
    }

    @Override
    public boolean hasHole() {
        return false;
    }

    @Override
    public List<Integer> auditBytes(HistoryRange range, @Nullable Predicate<String> names, long bytesMax) {
        return recordBytes(null, null, range, bytesMax);
    }

    @Override
    public Optional<Long> newestDropped(HistoryRange range) {
        return Optional.empty();
    }

    /** Skips no commit: only its record tells which namespaces it changed. */
    @Override
    public AuditPage audit(HistoryRange range, @Nullable Predicate<String> names) {
        return sessions.read(past -> {
            List<Long> found = past.newestFirst(null, null, range);
            Optional<HistoryRange> next = next(found, range);
            RecordReader reading = load(shown(found, range), past.commits());
            List<AuditEntry> entries = new ArrayList<>();
            for (long revision : shown(found, range)) {
                entries.add(AuditEntries.of(reading.recorded(revision), past.commits()::settingsBefore));
            }
            entries.addAll(rejectedRequests.between(next.map(HistoryRange::upTo).orElse(range.after()), range.upTo()));
            entries.sort(AuditEntries.NEWEST_FIRST);
            return new AuditPage(entries, next, past.oldest(null), List.of());
        });
    }

    private static List<Long> shown(List<Long> found, HistoryRange range) {
        return found.stream().limit(range.commitsMax()).toList();
    }

    private static Optional<HistoryRange> next(List<Long> found, HistoryRange range) {
        return found.stream().skip(range.commitsMax()).findFirst().map(range::upTo);
    }

    private static RecordReader load(List<Long> revisions, FetchedCommits commits) {
        RecordReader reading = new RecordReader();
        long bytes = 0;
        for (int i = 0; i < revisions.size(); i++) {
            byte[] record = commits.bytes(revisions.get(i));
            bytes += record.length;
            if (bytes > PAGE_BYTES_MAX && i > 0) {
                throw new IllegalArgumentException(
                        "a page may fetch " + PAGE_BYTES_MAX + " bytes with this heap, and these " + revisions.size()
                                + " commits have more; ask for " + i + " at a time");
            }
            reading.take(revisions.get(i), record);
        }
        return reading;
    }

    @Override
    public List<Long> revisions(String namespace, @Nullable String key, HistoryRange range) {
        return sessions.read(past -> shown(past.newestFirst(namespace, key, range), range));
    }

    @Override
    public List<Integer> recordBytes(
            @Nullable String namespace, @Nullable String key, HistoryRange range, long bytesMax) {
        return sessions.read(past -> HistoryReads.fitting(
                shown(past.newestFirst(namespace, key, range), range),
                revision -> past.commits().bytes(revision).length,
                bytesMax));
    }

    @Override
    public List<CommitStamp> lastCommits(int max) {
        return sessions.read(past -> past.newestFirst(null, null, HistoryRange.last(max)).stream()
                .limit(max)
                .flatMap(revision -> stamp(past, revision).stream())
                .toList());
    }

    @Override
    public Optional<CommitStamp> stamp(long revision) {
        return sessions.read(past -> stamp(past, revision));
    }

    private static Optional<CommitStamp> stamp(FetchedPast past, long revision) {
        if (revision < 1
                || revision > past.latest().revision()
                || !past.commits().reaches(revision - 1)) {
            return Optional.empty();
        }
        return Optional.of(new CommitStamp(
                revision, past.commits().record(revision).commit().time().toEpochMilli()));
    }

    @Override
    public Optional<AuditEntry> scan(CommitStamp commit, Consumer<AuditChange> action) {
        return sessions.read(past -> stamp(past, commit.revision()).equals(Optional.of(commit))
                ? RecordScan.scan(new RecordLocation.Kept(past.commits().bytes(commit.revision())), action)
                : Optional.empty());
    }

    @Override
    public Backup backup() {
        return sessions.read(past -> new BackupDownload(past, BackupFile.TEMPORARY, IfUnavailable.FAIL).run());
    }

    @Override
    public Backup availableBackup(Path spool) {
        String reason;
        try {
            return sessions.read(past -> new BackupDownload(past, spool, IfUnavailable.OMIT).run());
        } catch (HistoryUnavailableException e) {
            reason = BackupDownload.reasonOf(e);
        } catch (UncheckedIOException e) {
            reason = Objects.requireNonNull(e.getCause()).getMessage();
        } catch (OutOfMemoryError e) {
            reason = "the heap is too small for it; raise -Xmx, for a command in CONFAB_JAVA_OPTS";
        }
        return Backup.of(sessions.read(FetchedPast::latest)).lacking(List.of("the history is missing: " + reason));
    }
}
