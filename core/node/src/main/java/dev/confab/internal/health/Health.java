package dev.confab.internal.health;

import dev.confab.internal.gossip.AgeClock;
import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.local.LocalState;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.local.Readiness;
import dev.confab.internal.supervision.Supervisor;
import dev.confab.internal.write.RecentView.Age;
import dev.confab.runtime.Connection;
import dev.confab.runtime.ConnectionListener;
import dev.confab.watch.Subscription;
import java.time.Duration;
import java.util.Optional;

/** The connection of a node or a client to its cluster, and the age of its view. Thread-safe, but for what belongs to the node loop. */
public abstract sealed class Health implements Steppable permits NodeHealth, ClientHealth {

    final NodeOptions options;
    final LocalState local;
    final Readiness readiness;
    final ViewFreshness viewFreshness;
    private final Supervisor supervisor;
    private final ConnectionMonitor connection;

    Health(
            NodeOptions options,
            Supervisor supervisor,
            LocalState local,
            Readiness readiness,
            ConnectionMonitor connection,
            Age ofReplica,
            AgeClock clock) {
        this.options = options;
        this.supervisor = supervisor;
        this.local = local;
        this.readiness = readiness;
        this.connection = connection;
        // Only one that decrypts shows less than its replica has.
        Age ofView = options.keyring().isEmpty()
                ? ofReplica
                : new ShownAge(
                        ofReplica,
                        () -> local.replica().state().head(),
                        () -> local.view().position().head());
        this.viewFreshness = new ViewFreshness(local.replica(), ofView, local.view()::isShowingBundle, clock);
    }

    abstract ConnectionStates.Facts facts(boolean hearsOthers);

    /** Whether the copy on disk, or the log of a voter, could not be written last time. */
    public abstract boolean isDiskFailing();

    /**
     * How old the view is at most that is read after this call; empty if nobody confirmed a view of the present epoch in this process.
     */
    public final Optional<Duration> viewAge() {
        return viewFreshness.age();
    }

    /** Whether the view is known to be no older than that. A bundle never is. */
    public final boolean isViewYoungerThan(Duration bound) {
        return viewFreshness.isYoungerThan(bound);
    }

    /** Blocks until the view is no older than that, but no longer than {@code atMost}. */
    public final void awaitViewAge(Duration bound, Duration atMost) {
        viewFreshness.await(bound, atMost);
    }

    /** Whether the view is at most {@code liveWithin} old. */
    public final boolean isLive() {
        return isLive(viewAge());
    }

    /** Whether a view of that {@link #viewAge} is live. */
    public final boolean isLive(Optional<Duration> viewAge) {
        return viewAge.filter(age -> age.compareTo(options.liveWithin()) <= 0).isPresent();
    }

    /** The loop keeps that state, so it counts only while the loop works. */
    public final Connection connection() {
        Connection last = connection.now();
        return last == Connection.READY && isImpaired() ? Connection.DEGRADED : last;
    }

    /** Tells that listener of each change of {@link #connection} from now on. */
    public final Subscription listenToConnection(ConnectionListener listener) {
        return connection.listen(listener);
    }

    /** Whether it is healing after an {@code Error}, has a stalled thread, or has failed for good. */
    public final boolean isImpaired() {
        return !supervisor.isWell() || readiness.hasFailed();
    }

    /** Whether something went wrong for good. */
    public final boolean hasFailed() {
        return readiness.hasFailed() || supervisor.loss().isPresent();
    }

    /** On the loop. */
    @Override
    public void onTick() {
        if (!supervisor.isWell() && !readiness.hasFailed()) {
            supervisor.loss().ifPresent(readiness::fail);
        }
        connection.onTick(this::facts);
    }

    /** Before the view is too old to be live nothing changes by itself. */
    @Override
    public final long nanosUntilDue() {
        long untilOld = viewAge()
                .map(age -> options.liveWithin().minus(age))
                .filter(left -> !left.isNegative())
                .map(left -> left.toNanos() + 1)
                .orElse(NEVER);
        return Math.min(untilOld, connection.nanosUntilDue());
    }

    public final void close() {
        viewFreshness.close();
        connection.close();
    }
}
