package dev.confab.internal.journal;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The snapshots of a directory, each a file of its own. Thread-safe, but for two writes of one index at a time.
 *
 * <p>To open it reads every snapshot whole, once. A damaged one is no failure: it gets another name and is reported.
 */
public final class SnapshotDirectory {

    /** The most bytes that a snapshot may have. */
    public static final long BYTES_MAX = 1L << 30;

    private static final String DAMAGED = ".damaged";

    private final Disk disk;
    private final NavigableMap<Long, Snapshot> snapshots = new ConcurrentSkipListMap<>();
    private final List<String> sentences = new ArrayList<>();

    private SnapshotDirectory(Disk disk) {
        this.disk = disk;
    }

    /**
     * Looks at all snapshots there are.
     *
     * @throws IOException if the disk fails
     * @throws NewerFormatException if a later release wrote one
     */
    public static SnapshotDirectory open(Disk disk) throws IOException {
        SnapshotDirectory directory = new SnapshotDirectory(disk);
        for (String name : disk.list()) {
            if (SnapshotFormat.isFileName(name)) {
                directory.look(name);
            } else if (name.endsWith(".snapshot.tmp")) {
                disk.delete(name);
            }
        }
        return directory;
    }

    private void look(String name) throws IOException {
        Snapshot snapshot = SnapshotFormat.check(disk, name);
        if (snapshot != null) {
            snapshots.put(snapshot.index(), snapshot);
            return;
        }
        disk.rename(name, name + DAMAGED);
        disk.forceNames();
        sentences.add(String.format(Locale.ROOT, "%s is damaged and was set aside as %s%s", name, name, DAMAGED));
    }

    /** What was found damaged when the directory was opened, for the operator. */
    public List<String> sentences() {
        return List.copyOf(sentences);
    }

    /** The good one that goes furthest. */
    public Optional<Snapshot> newest() {
        return Optional.ofNullable(snapshots.lastEntry()).map(Map.Entry::getValue);
    }

    /** The one up to that index. */
    public Optional<Snapshot> at(long index) {
        return Optional.ofNullable(snapshots.get(index));
    }

    /** Writes one from what remains in those buffers, in place of an older one of that index. Durable when it returns; a failure leaves nothing. */
    public void write(long index, long term, List<ByteBuffer> content) throws IOException {
        if (index < 1 || index > 999_999_999_999_999_999L) {
            throw new IllegalArgumentException("index must be >= 1 and have at most 18 digits, was " + index);
        }
        long bytes = content.stream().mapToLong(ByteBuffer::remaining).sum();
        if (bytes > BYTES_MAX) {
            throw new IllegalStateException("a snapshot must have at most " + BYTES_MAX + " bytes, has " + bytes);
        }
        Snapshot snapshot = new Snapshot(index, term, bytes);
        String name = SnapshotFormat.fileName(index);
        try {
            disk.prepare(name, file -> SnapshotFormat.write(file, snapshot, content));
            disk.install(name);
        } catch (IOException | RuntimeException | Error e) {
            disk.discard(name, e);
            throw e;
        }
        snapshots.put(index, snapshot);
    }

    /**
     * Fills those empty buffers with the content of one. Its checksum was checked when the directory was opened, or the snapshot
     * written; what was damaged since goes unnoticed here.
     *
     * @throws IOException if it was deleted or ends too early, or the disk fails
     */
    public void read(Snapshot snapshot, List<ByteBuffer> into) throws IOException {
        String name = SnapshotFormat.fileName(snapshot.index());
        if (!disk.exists(name)) {
            throw new IOException(name + " is not there any more; take the newest one");
        }
        try (DiskFile file = disk.open(name)) {
            long at = SnapshotFormat.HEAD_BYTES;
            for (ByteBuffer page : into) {
                file.read(at, page);
                if (page.hasRemaining()) { // also if it was deleted just before it was opened, which creates it empty
                    throw new EOFException("the file of snapshot " + snapshot.position() + " ends too early");
                }
                at += page.position();
            }
        }
    }

    /** Deletes those that end before that index. */
    public void deleteBelow(long index) throws IOException {
        for (Long older : snapshots.headMap(index).keySet()) {
            snapshots.remove(older);
            disk.delete(SnapshotFormat.fileName(older));
        }
        disk.forceNames();
    }
}
