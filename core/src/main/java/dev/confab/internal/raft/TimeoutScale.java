package dev.confab.internal.raft;

import java.time.Duration;

/**
 * Stretches the timeouts of calls that wait for a voter's disk. They are chosen for the default election timeout; a longer one says that
 * disks or links are slower, and a call that always times out stops all writes. Immutable.
 */
public final class TimeoutScale {

    /** Leaves timeouts as they are. */
    public static final TimeoutScale NONE = new TimeoutScale(1);

    private static final Duration DEFAULT_ELECTION_TIMEOUT = Duration.ofMillis(500);

    /** Reached at an election timeout of 30 s: a lost request must be repeated at some time. */
    private static final double FACTOR_MAX = 60;

    private final double factor;

    private TimeoutScale(double factor) {
        this.factor = factor;
    }

    /** In proportion to that election timeout; one below the default shortens nothing. */
    public static TimeoutScale of(Duration electionTimeout) {
        double seconds = electionTimeout.getSeconds() + electionTimeout.getNano() / 1e9; // toMillis may overflow
        return new TimeoutScale(
                Math.max(1, Math.min(seconds * 1000 / DEFAULT_ELECTION_TIMEOUT.toMillis(), FACTOR_MAX)));
    }

    public Duration apply(Duration timeout) {
        return Duration.ofNanos(Math.round(timeout.toNanos() * factor));
    }
}
