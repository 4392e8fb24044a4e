package dev.confab.internal.history;

import dev.confab.internal.state.State;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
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
    private static final int BATCH_BYTES = 1 << 16;

    private final List<RecordLocation> locations = new ArrayList<>();

    /** The last parts, which stay on the heap until they fill a batch. */
    private final List<RecordLocation.Kept> batch = new ArrayList<>();

    private final RecordReader files = new RecordReader();
    private @Nullable Path spool;
    private long spooledBytes;
    private long batchBytes;
    private volatile @Nullable FileBlock lastBlock;

    /** Adds a record of the history. */
    void pin(RecordLocation location) throws IOException {
        if (location instanceof RecordLocation.Filed filed) {
            files.channel(filed.file());
        }
        locations.add(location);
        startBatch();
    }

    /**
     * Adds a part to a temporary file in that directory. It stays on the heap if the backup is small or the directory read-only, and so do
     * the last parts that fill no batch.
     */
    void spool(byte[] part, Path directory) throws IOException {
        RecordLocation.Kept kept = new RecordLocation.Kept(part);
        locations.add(kept);
        spooledBytes += part.length;
        if (spool == null && spooledBytes > HEAP_BYTES_MAX && Files.isWritable(directory)) {
            spool = files.openTemporary(directory);
        }
        if (spool == null) {
            return;
        }
        batch.add(kept);
        batchBytes += SegmentFile.RECORD_HEADER_BYTES + part.length;
        if (batchBytes >= BATCH_BYTES) {
            if (files.channel(spool).size() > SPOOL_BYTES_MAX) {
                spool = files.openTemporary(directory);
            }
            writeBatch(spool, directory);
        }
    }

    private void writeBatch(Path file, Path directory) throws IOException {
        FileChannel channel = files.channel(file);
        int offset = (int) channel.position();
        try {
            SegmentFile.write(batch, new BufferedOutputStream(Channels.newOutputStream(channel), BATCH_BYTES));
        } catch (IOException e) {
            throw new IOException("no room for a temporary copy in " + directory + "; free space there", e);
        }
        int index = locations.size() - batch.size();
        for (RecordLocation.Kept written : batch) {
            offset += SegmentFile.RECORD_HEADER_BYTES;
            locations.set(index++, new RecordLocation.Filed(file, offset, written.length()));
            offset += written.length();
        }
        startBatch();
    }

    private void startBatch() {
        batch.clear();
        batchBytes = 0;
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
        startBatch();
    }

    @Override
    public byte[] get(int index) {
        try {
            RecordLocation location = locations.get(index);
            byte[] body = location instanceof RecordLocation.Filed filed
                    ? blockOf(filed).body(filed)
                    : null;
            return body != null ? body : files.bytes(index, location);
        } catch (IOException e) {
            throw HistoryReads.unreadable(HistoryReads.STORE, e);
        }
    }

    private FileBlock blockOf(RecordLocation.Filed filed) throws IOException {
        FileBlock block = lastBlock;
        if (block == null || !block.hasBeginningOf(filed)) {
            block = FileBlock.read(files.channel(filed.file()), filed);
            lastBlock = block;
        }
        return block;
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
        lastBlock = null;
    }
}
