package dev.confab.internal.local;

import dev.confab.gossip.wire.Head;
import dev.confab.internal.replica.DelayedExecutor;
import dev.confab.internal.replica.DurableFile;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaObserver;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.ScheduleIndex;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.Timeline;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a voter of a restored or recovered history from taking another that only has a higher counter, as a wrong clock gives it. The
 * refusal is stored, since the right clock reaches that counter in time, and ends when this node gets a higher one. Thread-safe.
 */
public final class RivalEpoch implements ReplicaObserver {

    private static final Log log = Log.of(RivalEpoch.class);
    private static final String FILE = "rival";

    /** How far the clock of a later restore may be ahead of the clock of a voter that missed it. */
    private static final Duration CLOCK_LEAD_MAX = Duration.ofMinutes(1);

    private final @Nullable DataDirectory directory;
    private final Replica replica;
    private final DelayedExecutor disk;
    private volatile BooleanSupplier hasLeader = () -> false;
    private volatile long refused;
    private volatile Instant lastWrite;

    /** Blocks on the disk. */
    public RivalEpoch(@Nullable DataDirectory directory, Replica replica, DelayedExecutor disk) {
        this.directory = directory;
        this.replica = replica;
        this.disk = disk;
        this.lastWrite = replica.state().time();
        this.refused = directory == null ? 0 : read(directory.path().resolve(FILE));
    }

    /** Sets who says whether this node's own ledger knows a leader. */
    public void askForLeader(BooleanSupplier source) {
        hasLeader = source;
    }

    /** A leader that returns compacts and ends what is overdue by itself. Nobody was told that those commits are safe. */
    @Override
    public void onApplied(State before, Commit commit, State after) {
        boolean mayBeTick = voted() > 1 && commit.touches(SystemNamespaces::isPending);
        boolean isTick = mayBeTick && ScheduleIndex.of(before).dueBy(commit.time()) > 0;
        lastWrite = isTick || commit.touches(SystemNamespaces.COMPACTIONS::equals) ? lastWrite : commit.time();
    }

    @Override
    public void onJumped(State before, State after) {
        lastWrite = after.time();
    }

    /** The highest counter that this node has refused, while its own is lower; otherwise 0. */
    public long counter() {
        return refused > own() ? refused : 0;
    }

    /** Whether that head is known to be of the refused epoch. */
    boolean has(Head head) {
        return counter() > 0 && head.epoch().counter() == counter();
    }

    /** Why this node takes no writes, and the way out. */
    public Optional<String> problem() {
        return Optional.of(counter())
                .filter(rival -> rival > 0)
                .map(rival -> "this node is in the restored epoch " + own() + ", but other nodes have epoch " + rival
                        + ", which may lack this node's writes. It keeps its values and takes no more writes. Correct the clocks,"
                        + " stop all voters, and run confab recover on the voter with this message and the highest revision."
                        + " To keep the other epoch instead, start those voters with empty data directories");
    }

    /** Decides whether a peer's state must not replace the copy, and remembers it if so. On the node loop. */
    boolean refuses(State offered, Instant now) {
        long first = new Timeline(offered).firstEpoch().counter();
        if (directory == null || first <= voted() || (first > counter() && mayFollow(offered, first, now))) {
            return false;
        }
        refused = Math.max(refused, offered.head().epoch().counter());
        problem().ifPresent(text -> log.error("[{}] {}", replica.node(), text));
        disk.runUnlessShutDown(() -> write(directory.path().resolve(FILE)), Duration.ZERO);
        return true;
    }

    /** A voter of a restored history follows only what is later than its last write, or was numbered above its own wrong clock. */
    private boolean mayFollow(State offered, long first, Instant now) {
        long epoch = replica.state().head().epoch().counter();
        boolean isCopyMissing = epoch < PreparedEpoch.in(directory).counter(); // until its log is replayed
        boolean isRestored = new Timeline(replica.state()).firstEpoch().counter() > 1;
        if (!isCopyMissing && (epoch != voted() || !isRestored)) {
            return true;
        }
        long last = isCopyMissing ? voted() : EpochCounter.clockAt(lastWrite);
        long time = EpochCounter.clockAt(offered.time());
        long present = EpochCounter.clockAt(now) + 1;
        boolean isCorrection = first == voted() + 1 && time < voted() && (last >= voted() || last > present);
        if (replica.appliedCommits() > 0 && hasLeader.getAsBoolean()) { // not away, and the other may be alive too
            return isCorrection || (first >= last && first <= present);
        }
        // A counter that was set above a wrong one says nothing of the time; the last commit does.
        long latest = Math.max(last, present) + CLOCK_LEAD_MAX.toSeconds();
        return isCorrection || (!offered.time().isBefore(lastWrite) && time >= last && time <= latest);
    }

    private long own() {
        return Math.max(voted(), replica.state().head().epoch().counter());
    }

    private long voted() {
        return directory == null ? 0 : directory.identity().epoch();
    }

    private long read(Path file) {
        try {
            return Files.exists(file) ? Long.parseLong(Files.readString(file).strip()) : 0;
        } catch (IOException | NumberFormatException e) {
            throw new IllegalStateException(
                    file
                            + " must hold the counter of an epoch, but cannot be read; check the disk. If you delete the file, this node may follow the other epoch",
                    e);
        }
    }

    private void write(Path file) {
        try {
            DurableFile.replace(file, ByteBuffer.wrap((refused + "\n").getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            disk.runUnlessShutDown(() -> write(file), Duration.ofSeconds(1));
        }
    }
}
