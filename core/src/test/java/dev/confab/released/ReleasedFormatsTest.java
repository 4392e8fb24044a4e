package dev.confab.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.PeerId;
import dev.confab.history.HistoryOptions;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.history.Backup;
import dev.confab.internal.history.BackupFile;
import dev.confab.internal.journal.Journal;
import dev.confab.internal.journal.JournalOptions;
import dev.confab.internal.journal.RealDisk;
import dev.confab.internal.journal.Snapshot;
import dev.confab.internal.journal.SnapshotDirectory;
import dev.confab.internal.journal.VoteFile;
import dev.confab.internal.raft.storage.ConfigurationFile;
import dev.confab.internal.replica.Bundle;
import dev.confab.internal.replica.DiskCopy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Proves that release 0.1.0 reads what this build writes, in a cluster of the first rules: the same bytes. Where a test fails, the bytes of
 * what is in the file changed, and the file needs a new format, even if its own head did not change.
 */
class ReleasedFormatsTest {

    private static final PeerId NODE = PeerId.of("orders-1");

    @TempDir
    private Path home;

    private final ReleasedFiles files = new ReleasedFiles("0.1.0");
    private Path data;
    private Path written;

    @BeforeEach
    void unpack() throws IOException {
        data = files.unpackData(home);
        written = Files.createDirectory(home.resolve("written"));
    }

    @Test
    void shouldWriteTheSameCopy() throws IOException {
        DiskCopy copy = DiskCopy.in(NODE, data, (task, delay) -> {}, DiskCopy.INTERVAL, () -> 0);

        DiskCopy.write(NODE, written, copy.load(state -> false));

        assertSame(data.resolve("replica.snapshot"), written.resolve("replica.snapshot"));
    }

    @Test
    void shouldWriteTheSameBackupHistoryAndLabels() throws IOException {
        Path file = files.copy("backup", home);
        Backup backup = BackupFile.read(file);

        BackupFile.write(written.resolve("backup"), backup);
        backup.writeHistory(written.resolve("history"), NODE, HistoryOptions.DEFAULT);

        byte[] label = Files.readAllBytes(only(written.resolve("history"), ".label"));
        assertThat(labelParts(label))
                .isEqualTo(labelParts(Files.readAllBytes(only(data.resolve("history"), ".label"))));
        assertThat(written.resolve("backup")).hasSameBinaryContentAs(file);
        assertThat(BackupFile.read(written.resolve("backup")).state().head())
                .isEqualTo(backup.state().head());
        byte[] history = Files.readAllBytes(only(written.resolve("history"), ".history"));
        assertThat(Files.readAllBytes(only(data.resolve("history"), ".history"))) // has one commit more in front
                .startsWith(Arrays.copyOf(history, 12))
                .endsWith(Arrays.copyOfRange(history, 32, history.length));
    }

    @Test
    void shouldWriteTheSameBundle() throws IOException {
        Path file = files.copy("bundle", home);

        Bundle.write(written.resolve("bundle"), Bundle.file(file).read(1 << 20));

        assertSame(file, written.resolve("bundle"));
    }

    /** To open a log writes its manifest and its last file anew. */
    @Test
    void shouldWriteTheSameLog() throws IOException {
        Path ledger = data.resolve("ledger");
        Path before = files.unpackData(written).resolve("ledger");

        Journal.open(new RealDisk(ledger), new JournalOptions(4 << 20, 64 << 10, false))
                .close();

        for (String name : List.of("0000000000000000001.log", "0000000000000000101.log")) {
            assertSame(before.resolve(name), ledger.resolve(name));
        }
        assertThat(manifest(ledger)).isEqualTo(manifest(before));
    }

    /** Without its checksum and how far was acknowledged, which is more after each start. */
    private static ByteBuffer manifest(Path ledger) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(ledger.resolve("journal.manifest")));
        return bytes.putInt(0, 0).putLong(24, 0).putLong(32, 0);
    }

    @Test
    void shouldWriteTheSameVoteVotersAndSnapshot() throws IOException {
        RealDisk old = new RealDisk(data.resolve("ledger"));
        RealDisk fresh = new RealDisk(written);

        try (VoteFile vote = VoteFile.open(old, true);
                VoteFile copy = VoteFile.open(fresh, false)) {
            copy.term(vote.term());
            copy.vote(Objects.requireNonNull(vote.vote()));
        }
        ConfigurationFile.open(fresh).write(Objects.requireNonNull(ConfigurationFile.peek(old)));
        SnapshotDirectory snapshots = SnapshotDirectory.open(old);
        Snapshot newest = snapshots.newest().orElseThrow();
        ByteBuffer content = ByteBuffer.allocate((int) newest.bytes());
        snapshots.read(newest, List.of(content));
        SnapshotDirectory.open(fresh).write(newest.index(), newest.term(), List.of(content.flip()));

        try (Stream<Path> all = Files.list(written)) {
            assertThat(all.toList())
                    .hasSize(4)
                    .allSatisfy(file -> assertSame(data.resolve("ledger").resolve(file.getFileName()), file));
        }
    }

    /** The fields of a label's file after its checksum. Its entries have no order in any release. */
    private static List<Object> labelParts(byte[] file) {
        WireReader reader = WireReader.of(Arrays.copyOfRange(file, Integer.BYTES, file.length));
        List<Object> header = List.of(
                reader.readByte(),
                reader.readVarLong(),
                reader.readLong(),
                reader.readVarLong(),
                reader.readVarLong(),
                reader.readString(file.length));
        Set<List<Object>> entries = new HashSet<>();
        for (int left = reader.readCount(file.length); left > 0; left--) {
            entries.add(List.of(
                    reader.readString(file.length),
                    reader.readString(file.length),
                    reader.readVarLong(),
                    reader.readVarLong()));
        }
        reader.expectEnd();
        return List.of(header, entries);
    }

    private static Path only(Path directory, String suffix) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            List<Path> found =
                    all.filter(file -> file.toString().endsWith(suffix)).toList();
            assertThat(found).hasSize(1);
            return found.get(0);
        }
    }

    private static void assertSame(Path expected, Path actual) {
        assertThat(actual).hasSameBinaryContentAs(expected);
    }
}
