package dev.confab.internal.history;

import dev.confab.internal.state.State;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The records and labelled revisions of a {@link Backup}, read on demand from files that stay open, and so outlive their deletion.
 * Filled by one thread, then thread-safe. Reads block on the disk, and throw {@link UncheckedIOException}.
 */
final class BackupParts extends AbstractList<byte[]> {

    private static final int HEAP_BYTES_MAX = 1 << 20;
    private static final int SPOOL_BYTES_MAX = 1 << 30; // of one file, since offsets are ints

    private final List<RecordLocation> locations = new ArrayList<>();
    private final RecordReader files = new RecordReader();
    private @Nullable Path spool;
    private long spooledBytes;

    /** Adds a record of the history. */
    void pin(RecordLocation location) throws IOException {
        if (location instanceof RecordLocation.Filed filed) {
            files.channel(filed.file());
        }
        locations.add(location);
    }

    /** Adds a part to a temporary file in that directory. It stays on the heap if the backup is small or the directory read-only. */
    void spool(byte[] part, Path directory) throws IOException {
        RecordLocation.Kept kept = new RecordLocation.Kept(part);
        spooledBytes += part.length;
        if (spool == null
                ? spooledBytes > HEAP_BYTES_MAX && Files.isWritable(directory)
                : files.channel(spool).size() > SPOOL_BYTES_MAX) {
            spool = files.openTemporary(directory);
        }
        if (spool == null) {
            locations.add(kept);
            return;
        }
        int offset = (int) files.channel(spool).position() + SegmentFile.RECORD_HEADER_BYTES;
        try {
            SegmentFile.write(List.of(kept), Channels.newOutputStream(files.channel(spool)));
        } catch (IOException e) {
            throw new IOException("no room for a temporary copy in " + directory + "; free space there", e);
        }
        locations.add(new RecordLocation.Filed(spool, offset, part.length));
    }

    /** As {@link #spool}, for a node whose heap is too small for its history. */
    void spoolOffHeap(byte[] part, Path directory) throws IOException {
        spool(part, directory);
        if (spool == null && spooledBytes > HEAP_BYTES_MAX) {
            throw new IOException("a temporary copy is needed, but " + directory
                    + " is not writable; set java.io.tmpdir, or back up a voter");
        }
    }

    /** Reverses the order of the parts so far. */
    void reverse() {
        Collections.reverse(locations);
    }

    @Override
    public byte[] get(int index) {
        try {
            return files.bytes(index, locations.get(index));
        } catch (IOException e) {
            throw HistoryReads.unreadable(HistoryReads.STORE, e);
        }
    }

    @Override
    public int size() {
        return locations.size();
    }

    /** Returns the backup that owns these parts, of which the first {@code records} are commits. */
    Backup toBackup(State state, long base, long baseMillis, int records) {
        return new Backup(
                state, base, baseMillis, subList(0, records), subList(records, size()), List.of(), this::close);
    }

    void close() {
        files.close();
    }
}
