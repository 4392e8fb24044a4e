package dev.confab.internal.history;

import dev.confab.gossip.wire.Head;
import dev.confab.history.ExpiryChange;
import dev.confab.history.PastCommit;
import dev.confab.history.PastCommit.KeyStep;
import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.ScheduleIndex;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.text.Log;
import dev.confab.model.VersionedValue;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The records that one read needs. Opens its files for itself: a thread that is interrupted while it reads closes what it reads
 * from, and that must not be another's. Not thread-safe.
 */
final class RecordReader implements AutoCloseable {

    private static final Log log = Log.of(RecordReader.class);

    private final Map<Long, RecordLocation> bodies = new HashMap<>();
    private final Map<Path, FileChannel> open = new HashMap<>();

    /** A commit may have changed many of the namespaces that are asked for; given up when memory is short. */
    private final Map<Long, SoftReference<DecodedRecord>> decoded = new HashMap<>();

    /** Notes where the commits of those revisions lie. Called with the history's lock held. */
    void take(HistoryIndex index, Collection<Long> revisions) {
        revisions.forEach(revision -> bodies.put(revision, index.body(revision)));
    }

    /** As the other, for commits on either side of a hole. */
    void take(HistoryState state, Collection<Long> revisions) {
        List<Stretch> stretches = state.stretches();
        revisions.forEach(revision -> bodies.put(revision, HistoryState.body(stretches, revision)));
    }

    /** Adds a record that is not in the index. */
    void take(long revision, byte[] record) {
        bodies.put(revision, new RecordLocation.Kept(record));
    }

    /** The value that each key of the namespace had before the first of those commits that changed it; null if it did not exist. */
    Map<String, @Nullable VersionedValue> replaced(String namespace, List<Long> oldestFirst) throws IOException {
        Map<String, @Nullable VersionedValue> old = new HashMap<>();
        for (long revision : oldestFirst) {
            DecodedRecord read = read(revision);
            for (int i : read.grouped().in(namespace)) {
                String key = read.commitRecord().commit().changes().get(i).key();
                if (!old.containsKey(key)) {
                    old.put(key, read.commitRecord().replaced().get(i));
                }
            }
        }
        return old;
    }

    /** What those commits did to that key, or to the whole namespace where it is null. */
    List<PastCommit> commits(
            String namespace, @Nullable String key, List<Long> revisions, List<Rollbacks.Made> rollbacks)
            throws IOException {
        List<PastCommit> commits = new ArrayList<>(revisions.size());
        for (long revision : revisions) {
            DecodedRecord read = read(revision);
            Commit commit = read.commitRecord().commit();
            List<KeyStep> steps = steps(read, namespace, key);
            List<String> keys = steps.stream().map(KeyStep::key).toList();
            boolean reorders = read.changes(SystemNamespaces.order(namespace));
            commits.add(new PastCommit(
                    revision,
                    commit.time(),
                    commit.author(),
                    commit.cause().node(),
                    commit.reason(),
                    steps,
                    Rollbacks.rollbackTo(rollbacks, revision),
                    Rollbacks.rolledBackBy(rollbacks, revision, keys, reorders),
                    List.of(),
                    expiries(namespace, key, revision),
                    List.of(),
                    List.of()));
        }
        return commits;
    }

    /** What that commit did to the expiries of the namespace, or of that key of it. */
    private List<ExpiryChange> expiries(String namespace, @Nullable String key, long revision) throws IOException {
        return steps(read(revision), SystemNamespaces.expiry(namespace), key).stream()
                .map(step -> new ExpiryChange(
                        step.key(),
                        step.oldValue().map(ScheduleIndex::due),
                        step.newValue().map(ScheduleIndex::due)))
                .toList();
    }

    /** That commit, whole. */
    CommitRecord recorded(long revision) throws IOException {
        return read(revision).commitRecord();
    }

    private static List<KeyStep> steps(DecodedRecord read, String namespace, @Nullable String key) {
        List<KeyStep> steps = new ArrayList<>();
        for (int i : read.grouped().in(namespace)) {
            Change change = read.commitRecord().commit().changes().get(i);
            if (key == null || change.key().equals(key)) {
                VersionedValue old = read.commitRecord().replaced().get(i);
                Optional<String> oldValue = Optional.ofNullable(old).map(VersionedValue::value);
                steps.add(new KeyStep(change.key(), change.version(), oldValue, change.value()));
            }
        }
        steps.sort(Comparator.comparing(KeyStep::key));
        return steps;
    }

    /** The records of those commits as they were encoded. */
    List<byte[]> bytes(List<Long> revisions) throws IOException {
        List<byte[]> all = new ArrayList<>(revisions.size());
        for (long revision : revisions) {
            all.add(bytes(revision, bodies.get(revision)));
        }
        return all;
    }

    /** Where that commit led; for revision 0 where all begins. */
    Head head(long revision) throws IOException {
        return revision == 0 ? Head.EMPTY : CommitRecord.head(bytes(revision, bodies.get(revision)));
    }

    private DecodedRecord read(long revision) throws IOException {
        SoftReference<DecodedRecord> before = decoded.get(revision);
        DecodedRecord known = before == null ? null : before.get();
        if (known == null) {
            known = new DecodedRecord(decode(revision, bodies.get(revision)));
            decoded.put(revision, new SoftReference<>(known));
        }
        return known;
    }

    /** Frees the memory of a commit that is not read again. */
    void forget(long revision) {
        bodies.remove(revision);
        decoded.remove(revision);
    }

    CommitRecord decode(long revision, @Nullable RecordLocation body) throws IOException {
        try {
            return CommitRecord.decode(bytes(revision, body));
        } catch (MalformedException e) {
            throw damaged(revision, e);
        }
    }

    byte[] bytes(long revision, @Nullable RecordLocation body) throws IOException {
        if (body instanceof RecordLocation.Kept kept) {
            return kept.bytes();
        } else if (body instanceof RecordLocation.Filed filed) {
            try {
                return SegmentFile.body(channel(filed.file()), filed);
            } catch (MalformedException e) {
                throw damaged(revision, e);
            }
        }
        throw new IllegalStateException("nothing is left of commit " + revision + "; please report this");
    }

    private static IOException damaged(long revision, MalformedException cause) {
        return new IOException("the record of commit " + revision + " is damaged", cause);
    }

    /** Creates a file for {@link #channel}. On Unix it is unlinked at once, so a kill leaves nothing behind. */
    Path openTemporary(Path directory) throws IOException {
        Path file = Files.createTempFile(directory, "backup", ".tmp");
        var options = Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        open.put(file, FileChannel.open(file, options));
        return file;
    }

    FileChannel channel(Path file) throws IOException {
        FileChannel channel = open.get(file);
        if (channel == null) {
            channel = FileChannel.open(file, StandardOpenOption.READ);
            open.put(file, channel);
        }
        return channel;
    }

    /** A file that was read from may fail to close: that changes nothing for who has read. */
    @Override
    public void close() {
        for (FileChannel channel : open.values()) {
            try {
                channel.close();
            } catch (IOException e) {
                log.debug("a file of the history could not be closed", e);
            }
        }
    }
}
