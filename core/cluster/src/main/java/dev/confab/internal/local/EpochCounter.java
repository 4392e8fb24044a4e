package dev.confab.internal.local;

import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * The counter of the epoch that a restore or a recovery begins. An earlier one from the same copy may have left no trace that this one can
 * read, so the counter is at least the seconds since 2026. Immutable.
 *
 * @param clock what the clock alone gives; 0 if it is far off
 */
public record EpochCounter(long value, long clock) {

    /** Positions have 32 bits for it. The rest is left for continuations. */
    public static final long MAX = 4_000_000_000L;

    private static final long ORIGIN_SECONDS = 1_767_225_600L;

    /** @throws IllegalStateException if no higher counter is left */
    public static EpochCounter above(long highest, Instant now) {
        if (highest >= MAX) {
            throw new IllegalStateException("nothing was done: a new epoch can be above " + (MAX - 1)
                    + " at most, but must be above " + highest
                    + "; check that number, or export the values and import them into a new cluster");
        }
        return new EpochCounter(Math.max(highest + 1, clockAt(now)), clockAt(now));
    }

    public static long clockAt(Instant now) {
        long seconds = now.getEpochSecond() - ORIGIN_SECONDS;
        return seconds < 0 || seconds >= MAX ? 0 : seconds;
    }

    /** Whether the next restore from the same copy would get the same counter. */
    public boolean isAheadOfClock() {
        return value > clock + 1;
    }

    /** Blocks until the clock gives a higher counter, for two seconds at most. */
    public void awaitPassed() {
        long leftMillis = TimeUnit.SECONDS.toMillis(ORIGIN_SECONDS + value + 1) - System.currentTimeMillis();
        if (!isAheadOfClock() && leftMillis > 0) {
            try {
                Thread.sleep(Math.min(leftMillis, 2_000));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // the epoch is on disk
            }
        }
    }
}
