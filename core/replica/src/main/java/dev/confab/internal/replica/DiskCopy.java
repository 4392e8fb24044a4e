package dev.confab.internal.replica;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.State;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.Shortage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The replica's state on this node's disk, so that a restart serves at once, whoever else is reachable. It lags behind the
 * replica by the write interval and is not what makes a write durable; that is the ledger's part. What it lacks, or loses
 * through damage, comes from the ledger or from peers.
 *
 * <p>It is a whole state and the commits that follow it, which lie in a {@link CommitLog}: a small change writes no more than itself.
 * {@link #close} leaves a whole one, for who starts with an older release, which does not look for the commits.
 *
 * <p>Writes are coalesced: the latest state only, one write at a time, at least {@code interval} between them and nine times
 * as long as the last one took, so that a large state does not keep the disk busy for more than a tenth of the time. A
 * failing disk is one warning and a {@link #failure}; the writes go on when the disk does, and reads of the replica never
 * notice. The generation before the last is kept. Thread-safe.
 */
public final class DiskCopy implements ReplicaObserver, AutoCloseable {

    /** The shortest time between two writes. */
    public static final Duration INTERVAL = Duration.ofMillis(200);

    static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    private static final Log log = Log.of(DiskCopy.class);
    private static final int PAUSE_PER_WRITE = 9;

    /** A write may have been slow only because the whole JVM was. */
    private static final long PAUSE_NANOS_MAX = Duration.ofSeconds(10).toNanos();

    private final PeerId node;
    private final CopyAndCommits files;
    private final DelayedExecutor disk;
    private final Duration interval;
    private final LongSupplier nanoClock;
    private final Object writing = new Object();
    private @Nullable State latest;
    private long notBeforeNanos;
    private boolean isScheduled;
    private boolean isClosed;
    private volatile @Nullable String failure;

    private DiskCopy(
            PeerId node, CopyAndCommits files, DelayedExecutor disk, Duration interval, LongSupplier nanoClock) {
        this.node = node;
        this.files = files;
        this.disk = disk;
        this.interval = interval;
        this.nanoClock = nanoClock;
        this.notBeforeNanos = nanoClock.getAsLong();
    }

    /** Whether there is a file of a copy in that directory; what is in it may be damaged. */
    public static boolean isIn(Path directory) {
        return SnapshotFile.isIn(directory);
    }

    /**
     * Returns the copy in that directory, which must exist.
     *
     * @param disk runs the writes
     * @param nanoClock measures how long they take, {@code System::nanoTime} as a rule
     */
    public static DiskCopy in(
            PeerId node, Path directory, DelayedExecutor disk, Duration interval, LongSupplier nanoClock) {
        CopyAndCommits files = new CopyAndCommits(new SnapshotFile(node, directory));
        return new DiskCopy(node, files, disk, interval, nanoClock);
    }

    /** Puts a state into a directory that no node uses, for the next one that starts there. Blocks on the disk. */
    public static void write(PeerId node, Path directory, State state) throws IOException {
        new SnapshotFile(node, directory).write(state);
    }

    /**
     * Reads what the last run left; blocks on the disk. What cannot be used is logged and moved aside, and the generation
     * before is taken; {@link State#EMPTY} where there is none. Throws only for a shortage. Called once, before the replica is made.
     *
     * @param isForeign says of a state whether it is another cluster's; such a one is returned where there is no other
     */
    public State load(Predicate<State> isForeign) {
        synchronized (writing) {
            return files.load(isForeign);
        }
    }

    /**
     * From now on commits may take the place of a whole copy. Called once, before the first step.
     *
     * @param reached where those led that followed the loaded copy
     */
    public void goOn(State reached, CommitLog following) {
        synchronized (writing) {
            files.goOn(reached, following);
        }
    }

    /**
     * Writes a whole copy of that state soon. For a ledger that has just written all it has: an older release drops the history of a copy
     * that is behind that. Thread-safe; does not block.
     */
    public void renew(State present) {
        files.renew();
        changed(present);
    }

    @Override
    public void onApplied(State before, Commit commit, State after) {
        changed(after);
    }

    /** No commits lead there. */
    @Override
    public void onJumped(State before, State after) {
        renew(after);
    }

    /** Why the last write failed; absent while the disk works. */
    public Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    /**
     * Takes no more states and writes the latest one if it is not on disk. Blocks as long as the disk takes for the write
     * that runs and for this one; a caller with a deadline calls it on a thread that it can leave behind. Idempotent.
     */
    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        attempt(true);
    }

    private synchronized void changed(State state) {
        if (!isClosed) {
            latest = state;
            schedule();
        }
    }

    private synchronized void schedule() {
        if (isScheduled || isClosed || latest == null) {
            return;
        }
        long delayNanos = Math.max(interval.toNanos(), notBeforeNanos - nanoClock.getAsLong());
        try {
            disk.run(this::writeAndGoOn, Duration.ofNanos(delayNanos));
            isScheduled = true;
        } catch (RejectedExecutionException e) {
            log.debug("[{}] the disk's thread has ended, the last state is written on close", node, e);
        }
    }

    private void writeAndGoOn() {
        long start = nanoClock.getAsLong();
        boolean isWritten = flush();
        long end = nanoClock.getAsLong();
        synchronized (this) {
            isScheduled = false;
            notBeforeNanos = end
                    + (isWritten ? Math.min((end - start) * PAUSE_PER_WRITE, PAUSE_NANOS_MAX) : RETRY_DELAY.toNanos());
            schedule();
        }
    }

    /** Writes the latest state now, and returns whether it is on disk. Blocks on the disk. */
    public boolean flush() {
        return attempt(false);
    }

    private boolean attempt(boolean isLast) {
        synchronized (writing) {
            State state = take();
            try {
                if (isLast) {
                    files.end(state);
                } else if (state != null) {
                    files.write(state);
                }
                recovered();
                return true;
            } catch (IOException | RuntimeException | Error e) {
                giveBack(state);
                failed(e);
                return false;
            }
        }
    }

    private synchronized @Nullable State take() {
        State state = latest;
        latest = null;
        return state;
    }

    private synchronized void giveBack(@Nullable State state) {
        if (latest == null) {
            latest = state;
        }
    }

    private void recovered() {
        if (failure != null) {
            failure = null;
            log.info("[{}] writes its copy to {} again", node, files.path());
        }
    }

    private void failed(Throwable e) {
        if (failure == null) {
            log.warn(
                    "[{}] could not write its copy to {} ({}); reads and writes go on, a restart would serve an"
                            + " older state at first; {}, it is tried again every {}",
                    node,
                    files.path(),
                    e.getMessage(),
                    Shortage.textOr(e, "free space there or make it writable"),
                    RETRY_DELAY,
                    DiskFailure.trace(e));
        }
        failure = Shortage.textOr(e, e.toString());
    }
}
