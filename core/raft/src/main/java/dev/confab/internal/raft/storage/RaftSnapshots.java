package dev.confab.internal.raft.storage;

import dev.confab.internal.journal.Position;
import dev.confab.internal.journal.SnapshotDirectory;
import io.atomix.protocols.raft.storage.snapshot.Snapshot;
import io.atomix.protocols.raft.storage.snapshot.SnapshotStore;
import io.atomix.utils.time.WallClockTimestamp;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The engine's snapshots on a {@link SnapshotDirectory}. Thread-safe: they are taken on one thread and sent on another. */
final class RaftSnapshots extends SnapshotStore {

    /** Terms are written from the top down, where no clock ever shows. */
    private static final long TERM_ZERO = Long.MAX_VALUE;

    private static final long TERM_MAX = Long.MAX_VALUE / 2;

    private static final long CLOSE_SECONDS_MAX = 1;

    private final SnapshotDirectory directory;
    private final RaftJournal log;
    private final DiskGuard disk;
    private final Lock writing = new ReentrantLock();
    private volatile @Nullable RaftSnapshot current;
    private volatile boolean isClosed;

    RaftSnapshots(SnapshotDirectory directory, RaftJournal log, DiskGuard disk) {
        this.directory = directory;
        this.log = log;
        this.disk = disk;
        this.current = directory
                .newest()
                .map(kept -> RaftSnapshot.kept(this, kept.position()))
                .orElse(null);
    }

    /** What was found damaged. */
    List<String> findings() {
        return directory.sentences();
    }

    /** What the newest covers. */
    Position newest() {
        RaftSnapshot newest = current;
        return newest == null ? Position.NONE : newest.position();
    }

    @Override
    public @Nullable Snapshot getCurrentSnapshot() {
        return current;
    }

    @Override
    public @Nullable Snapshot getSnapshot(long index) {
        RaftSnapshot newest = current;
        return newest != null && newest.index() == index ? newest : null;
    }

    /** @param timestamp the clock where this voter takes one, the term where a leader sends one, see {@link RaftSnapshot} */
    @Override
    public Snapshot newTemporarySnapshot(long index, WallClockTimestamp timestamp) {
        long below = TERM_ZERO - timestamp.unixTimestamp();
        boolean isTerm = below >= 0 && below <= TERM_MAX;
        return RaftSnapshot.begun(this, new Position(isTerm ? below : termAt(index), index));
    }

    /** How a term is written where the engine keeps a time. */
    static long asTime(long term) {
        return TERM_ZERO - term;
    }

    /** The log may have been cut meanwhile; a term that is too low costs patience, no more. */
    private long termAt(long index) {
        Position newest = newest();
        if (newest.index() == index) {
            return newest.term();
        }
        try {
            return log.termAt(index);
        } catch (IndexOutOfBoundsException e) {
            return newest.index() < index ? newest.term() : 0;
        }
    }

    void store(Position position, RaftSnapshot.Content content) {
        write(() -> directory.write(
                position.index(), position.term(), content.bytes().pages(content.length())));
    }

    /** Throws {@link IllegalStateException} if a newer snapshot has replaced it; that is no disk failure. */
    RaftSnapshot.Content load(Position position) {
        return disk.get(() -> {
            try {
                return read(position);
            } catch (IOException e) {
                if (directory.at(position.index()).isPresent()) {
                    throw e;
                }
                throw replaced(position);
            }
        });
    }

    private RaftSnapshot.Content read(Position position) throws IOException {
        var kept = directory.at(position.index()).orElseThrow(() -> replaced(position));
        int length = Math.toIntExact(kept.bytes());
        PagedBytes bytes = new PagedBytes();
        directory.read(kept, bytes.pages(length));
        return new RaftSnapshot.Content(bytes, length);
    }

    private static IllegalStateException replaced(Position position) {
        return new IllegalStateException("a newer snapshot took the place of " + position);
    }

    @Override
    protected synchronized void completeSnapshot(Snapshot snapshot) {
        RaftSnapshot newest = current;
        if (newest == null || newest.index() < snapshot.index()) {
            current = (RaftSnapshot) snapshot;
            write(() -> directory.deleteBelow(snapshot.index()));
        }
    }

    /** Throws after {@link #close}, so that the engine never counts on a snapshot that is not stored. */
    private void write(DiskGuard.Change change) {
        writing.lock();
        try {
            if (isClosed) {
                throw new IllegalStateException("the ledger is closed");
            }
            disk.run(change);
        } finally {
            writing.unlock();
        }
    }

    /** Waits for a snapshot that is being written. The engine does not, and the directory may be deleted or reopened right after. */
    @Override
    public void close() {
        isClosed = true;
        try {
            if (writing.tryLock(CLOSE_SECONDS_MAX, TimeUnit.SECONDS)) {
                writing.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
