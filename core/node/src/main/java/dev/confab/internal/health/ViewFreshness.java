package dev.confab.internal.health;

import dev.confab.internal.gossip.AgeClock;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.state.State;
import dev.confab.internal.write.RecentView.Age;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * How old the view is that readers see now, and who waits for it to become younger. Before the first commit there is no view, for on
 * a node that lost its copy the ledger may be empty while the cluster is not. Thread-safe.
 */
final class ViewFreshness {

    private static final Duration WAIT_MAX = Duration.ofDays(365);

    /** How often those who wait look again. */
    private static final long LOOK_MILLIS = 20;

    private final Replica replica;
    private final Age age;
    private final BooleanSupplier isShowingBundle;
    private final AgeClock clock;
    private boolean isClosed;

    ViewFreshness(Replica replica, Age age, BooleanSupplier isShowingBundle, AgeClock clock) {
        this.replica = replica;
        this.age = age;
        this.isShowingBundle = isShowingBundle;
        this.clock = clock;
    }

    /** Absent where nobody confirmed a view of the present epoch in this process. What is read after this is no older. */
    Optional<Duration> age() {
        State state = replica.state();
        if (state.revision() == 0) {
            return Optional.empty();
        }
        OptionalLong nanos = age.nanos(state.head().epoch(), clock.nanos());
        return nanos.isPresent() ? Optional.of(Duration.ofNanos(nanos.getAsLong())) : Optional.empty();
    }

    /** Blocks until the view is no older than that, or the time is over, or the node closed, or the thread is interrupted. */
    void await(Duration bound, Duration atMost) {
        await(bound, atMost, () -> false);
    }

    /**
     * As {@link #await(Duration, Duration)}, and no longer than until there is no use in it.
     *
     * @return whether the view is no older than that, or the node is closed
     */
    synchronized boolean await(Duration bound, Duration atMost, BooleanSupplier isUseless) {
        Duration longest = atMost.compareTo(WAIT_MAX) > 0 ? WAIT_MAX : atMost;
        long untilNanos = clock.awakeNanos() + longest.toNanos();
        try {
            while (!isClosed && !isYoungerThan(bound)) {
                long leftNanos = untilNanos - clock.awakeNanos();
                if (leftNanos <= 0 || isUseless.getAsBoolean()) {
                    return false;
                }
                wait(Math.max(1, Math.min(LOOK_MILLIS, leftNanos / 1_000_000)));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return isClosed || isYoungerThan(bound);
    }

    boolean isYoungerThan(Duration bound) {
        return !isShowingBundle.getAsBoolean()
                && age().filter(known -> known.compareTo(bound) <= 0).isPresent();
    }

    synchronized void close() {
        isClosed = true;
        notifyAll();
    }
}
