package dev.confab.internal.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.confab.internal.journal.Disk;
import dev.confab.internal.journal.Position;
import dev.confab.internal.journal.RealDisk;
import dev.confab.internal.journal.SnapshotDirectory;
import dev.confab.internal.raft.LedgerFixtures;
import dev.confab.internal.raft.LedgerOptions;
import io.atomix.protocols.raft.storage.log.entry.InitializeEntry;
import io.atomix.protocols.raft.storage.snapshot.Snapshot;
import io.atomix.protocols.raft.storage.snapshot.SnapshotReader;
import io.atomix.protocols.raft.storage.snapshot.SnapshotWriter;
import io.atomix.storage.StorageException;
import io.atomix.utils.time.WallClockTimestamp;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftSnapshotsTest {

    @TempDir
    private Path directory;

    private RaftFiles files;

    @BeforeEach
    void write() {
        open();
        files.log().append(new InitializeEntry(3, 1));
        files.log().append(new InitializeEntry(7, 1));
    }

    @AfterEach
    void close() {
        files.log().close();
        files.openMetaStore().close();
    }

    private void open() {
        LedgerOptions options = LedgerFixtures.options(directory, Duration.ofMillis(300), Duration.ofMillis(60));
        files = RaftFiles.open(options, new DiskGuard(failure -> {}));
    }

    /** Proves that a clock of 1970 is not taken for a term, which would beat every other voter's for ever. */
    @Test
    void shouldHaveTheTermOfTheLogWhateverTheClockShows() {
        for (long clock : new long[] {-1, 0, 60_000, 1_800_000_000_000L}) {
            Snapshot taken = taken(2, new WallClockTimestamp(clock));

            assertThat(((RaftSnapshot) taken).position()).as("clock %d", clock).isEqualTo(new Position(7, 2));
        }
    }

    @Test
    void shouldKeepTheTermThatTheLeaderSends() {
        Snapshot sent = taken(2, new WallClockTimestamp(1_800_000_000_000L));

        Snapshot received = files.openSnapshotStore()
                .newTemporarySnapshot(
                        9, WallClockTimestamp.from(sent.timestamp().unixTimestamp()));

        assertThat(((RaftSnapshot) received).position()).isEqualTo(new Position(7, 9));
    }

    @Test
    void shouldBeThereAgainAfterARestart() {
        taken(2, new WallClockTimestamp()).persist().complete();

        close();
        open();

        assertThat(files.acknowledgedPositionStore().snapshot()).isEqualTo(new Position(7, 2));
        assertThat(files.openSnapshotStore().getCurrentSnapshot().openReader().readLong())
                .isEqualTo(42);
    }

    @Test
    void shouldNotTouchTheDirectoryAfterClose() {
        taken(1, new WallClockTimestamp()).persist().complete();
        Snapshot late = taken(2, new WallClockTimestamp());

        files.openSnapshotStore().close();

        assertThatIllegalStateException().isThrownBy(late::persist);
        close();
        open();
        assertThat(files.openSnapshotStore().getCurrentSnapshot().index()).isEqualTo(1);
    }

    @Test
    void shouldNotKeepAStoredSnapshotInMemory() {
        Snapshot stored = taken(1, new WallClockTimestamp()).persist().complete();

        taken(2, new WallClockTimestamp()).persist().complete(); // deletes the file of the first

        assertThatIllegalStateException().isThrownBy(stored::openReader).withMessageContaining("a newer snapshot");
    }

    @Test
    void shouldKeepASnapshotInMemoryUntilItIsReadToItsEnd() {
        Snapshot sent = taken(1, new WallClockTimestamp()).persist().complete();
        try (SnapshotReader firstPiece = sent.openReader()) {
            assertThat(firstPiece.readInt()).isZero();
        }

        taken(2, new WallClockTimestamp()).persist().complete(); // deletes the file of the first

        try (SnapshotReader lastPiece = sent.openReader()) {
            assertThat(lastPiece.skip(Integer.BYTES).readInt()).isEqualTo(42);
        }
        assertThatIllegalStateException().isThrownBy(sent::openReader).withMessageContaining("a newer snapshot");
    }

    /** The ledger then stops its threads, before the next entry is applied. */
    @Test
    void shouldFailTheDiskIfASnapshotCouldNotBeRead() throws IOException {
        Snapshot stored = taken(2, new WallClockTimestamp()).persist().complete();
        try (DirectoryStream<Path> snapshots = Files.newDirectoryStream(directory, "*.snapshot")) {
            Files.delete(snapshots.iterator().next());
        }

        assertThatExceptionOfType(StorageException.class).isThrownBy(stored::openReader);

        assertThatExceptionOfType(StorageException.class).isThrownBy(files.log()::force);
    }

    @Test
    void shouldNotReadZerosForTheMissingEndOfASnapshot() throws IOException {
        Snapshot stored = taken(2, new WallClockTimestamp()).persist().complete();
        try (DirectoryStream<Path> snapshots = Files.newDirectoryStream(directory, "*.snapshot")) {
            Files.write(snapshots.iterator().next(), new byte[0]);
        }

        assertThatExceptionOfType(StorageException.class).isThrownBy(stored::openReader);
    }

    @Test
    void shouldNotBlameTheDiskIfASnapshotDoesNotFitIntoMemory() throws IOException {
        taken(2, new WallClockTimestamp()).persist().complete();
        AtomicBoolean isHeapFull = new AtomicBoolean();
        Disk real = new RealDisk(directory);
        Disk disk = (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    if (isHeapFull.get()) {
                        throw new OutOfMemoryError("Java heap space");
                    }
                    return method.invoke(real, arguments);
                });
        List<IOException> told = new ArrayList<>();
        Snapshot stored = new RaftSnapshots(SnapshotDirectory.open(disk), files.log(), new DiskGuard(told::add))
                .getCurrentSnapshot();
        isHeapFull.set(true);

        assertThatExceptionOfType(OutOfMemoryError.class).isThrownBy(stored::openReader);

        assertThat(told).isEmpty();
    }

    private Snapshot taken(long index, WallClockTimestamp clock) {
        Snapshot snapshot = files.openSnapshotStore().newTemporarySnapshot(index, clock);
        try (SnapshotWriter writer = snapshot.openWriter()) {
            writer.writeLong(42);
        }
        return snapshot;
    }
}
