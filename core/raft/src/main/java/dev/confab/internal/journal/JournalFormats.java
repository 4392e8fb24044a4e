package dev.confab.internal.journal;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Checks the formats of a log, its vote and its snapshots before any of them is opened, because opening a log writes to it. */
public final class JournalFormats {

    private JournalFormats() {}

    /**
     * Reads the heads of all files in that directory, and changes nothing; damage is passed over.
     *
     * @throws NewerFormatException if a later release wrote one of them
     */
    public static void requireKnownFormats(Disk disk) throws IOException {
        for (String name : disk.list()) {
            if (SegmentFileName.isOne(name)) {
                SegmentHeader.decode(head(disk, name, SegmentHeader.BYTES), name);
            } else if (SnapshotFormat.isFileName(name)) {
                SnapshotFormat.decode(head(disk, name, SnapshotFormat.HEAD_BYTES), name);
            } else if (name.equals(Manifest.FILE_NAME)) {
                Manifest.read(disk);
            } else if (name.equals(VoteFile.FILE_NAME)) {
                VoteFile.requireKnownFormat(disk);
            }
        }
    }

    private static ByteBuffer head(Disk disk, String name, int bytes) throws IOException {
        try (DiskFile file = disk.open(name)) {
            ByteBuffer head = ByteBuffer.allocate(bytes);
            file.read(0, head);
            return head.flip();
        }
    }
}
