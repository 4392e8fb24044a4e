package dev.confab.internal.history;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** An aligned piece of a file of records, so that neighbouring records take one read in either direction. Immutable. */
final class FileBlock {
    private static final int BYTES = 1 << 14;

    private final Path file;
    private final int start;
    private final ByteBuffer bytes;

    private FileBlock(Path file, int start, ByteBuffer bytes) {
        this.file = file;
        this.start = start;
        this.bytes = bytes;
    }

    /** Reads the block in which that record begins, or as much of it as one read gives. */
    static FileBlock read(FileChannel in, RecordLocation.Filed filed) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        in.read(bytes, startOf(filed));
        return new FileBlock(filed.file(), startOf(filed), bytes.flip());
    }

    private static int startOf(RecordLocation.Filed filed) {
        return (filed.offset() - Integer.BYTES) / BYTES * BYTES;
    }

    boolean hasBeginningOf(RecordLocation.Filed filed) {
        return start == startOf(filed) && file.equals(filed.file());
    }

    /** Returns the body of a record that begins here; null if it ends beyond this block, or is damaged. */
    byte @Nullable [] body(RecordLocation.Filed filed) {
        int offset = filed.offset() - start;
        if (filed.length() > bytes.limit() - offset) {
            return null;
        }
        byte[] body = new byte[filed.length()];
        bytes.get(offset, body);
        return bytes.getInt(offset - Integer.BYTES) == SegmentFile.checksum(body, 0, body.length) ? body : null;
    }
}
