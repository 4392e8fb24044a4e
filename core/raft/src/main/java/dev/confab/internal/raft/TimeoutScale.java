package dev.confab.internal.raft;

import java.time.Duration;

/**
 * Scales the timeouts of calls that wait for a voter's disk with the election timeout. A fixed timeout shorter than an fsync would stop
 * all writes. Immutable.
 */
public record TimeoutScale(double factor) {

    /** Leaves timeouts as they are. */
    public static final TimeoutScale NONE = new TimeoutScale(1);

    private static final Duration BASE_ELECTION_TIMEOUT = Duration.ofMillis(500);

    /** Limits the wait before a lost request is retried. */
    private static final Duration ELECTION_TIMEOUT_MAX = Duration.ofSeconds(30);

    /** Returns the scale for that election timeout; it never shortens a timeout. */
    public static TimeoutScale of(Duration electionTimeout) {
        Duration capped = electionTimeout.compareTo(ELECTION_TIMEOUT_MAX) < 0 ? electionTimeout : ELECTION_TIMEOUT_MAX;
        return new TimeoutScale(Math.max(1, (double) capped.toMillis() / BASE_ELECTION_TIMEOUT.toMillis()));
    }

    public Duration apply(Duration timeout) {
        return Duration.ofNanos(Math.round(timeout.toNanos() * factor));
    }
}
