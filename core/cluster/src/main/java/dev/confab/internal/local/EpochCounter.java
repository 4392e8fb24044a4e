package dev.confab.internal.local;

import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * The counter of the epoch that a restore or a recovery begins. An earlier restore of the same copy may have left no record,
 * so the counter is at least the seconds since 2026. Immutable.
 *
 * @param clockValue what the clock alone gives; 0 if it is far off
 */
public record EpochCounter(long value, long clockValue) {

    /** Positions have 32 bits for it. The rest is left for continuations. */
    public static final long MAX = 4_000_000_000L;

    private static final long ORIGIN_SECONDS = 1_767_225_600L;

    /**
     * Returns the counter that follows that one.
     *
     * @throws IllegalStateException if no higher counter is left
     */
    public static EpochCounter above(long highest, Instant now) {
        if (highest >= MAX) {
            throw new IllegalStateException("nothing was done: the new epoch must be above " + highest
                    + ", but the highest possible counter is " + MAX
                    + "; check that number, or export the values and import them into a new cluster");
        }
        return new EpochCounter(Math.max(highest + 1, clockAt(now)), clockAt(now));
    }

    public static long clockAt(Instant now) {
        long seconds = now.getEpochSecond() - ORIGIN_SECONDS;
        return seconds < 0 || seconds >= MAX ? 0 : seconds;
    }

    /** Whether the next restore from the same copy would get the same counter. */
    boolean isAheadOfClock() {
        return value > clockValue + 1;
    }

    /** A sentence to be appended to another; empty if the clock has numbered the epoch. */
    public String describe() {
        return isAheadOfClock()
                ? ". The epoch's counter is ahead of this machine's clock, so give a further restore --above " + value
                : "";
    }

    /** Blocks until the clock gives a higher counter, so that a restore right after this one gets another. Two seconds at most. */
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
