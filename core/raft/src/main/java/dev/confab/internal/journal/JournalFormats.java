package dev.confab.internal.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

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
                SegmentHeader.decode(disk.read(name, SegmentHeader.BYTES), name);
            } else if (SnapshotFormat.isFileName(name)) {
                SnapshotFormat.decode(disk.read(name, SnapshotFormat.HEAD_BYTES), name);
            } else if (name.equals(Manifest.FILE_NAME)) {
                Manifest.read(disk);
            } else if (name.equals(VoteFile.FILE_NAME)) {
                VoteFile.requireKnownFormat(disk);
            }
        }
    }

    /** The files that the next start needs of a log that may be open. Changes nothing; passes over what cannot be read. */
    public static List<Path> neededFiles(Path directory) {
        List<String> names = new ArrayList<>(List.of(VoteFile.FILE_NAME, Manifest.FILE_NAME));
        try (Stream<Path> found = Files.list(directory)) {
            byte[] bytes = Files.readAllBytes(directory.resolve(Manifest.FILE_NAME));
            Manifest manifest = Objects.requireNonNullElse(Manifest.decode(ByteBuffer.wrap(bytes)), Manifest.EMPTY);
            manifest.segments().forEach(first -> names.add(SegmentFileName.of(first)));
            if (manifest.firstIndex() > 1
                    && found.noneMatch(file -> file.getFileName().toString().contains(".snapshot"))) {
                names.add("INDEX.snapshot");
            }
        } catch (IOException | RuntimeException e) {
            // the caller notices a missing manifest, and the ledger reports a failing disk
        }
        return names.stream().map(directory::resolve).toList();
    }
}
