package dev.confab.internal.gossip.membership;

/**
 * Notices a shortage of processor time. In one, answers come late and cause suspicions, whose news and connections make more answers
 * late. With fixed timeouts, a fleet never recovers from that.
 *
 * <p>There are two signs: this node's loop or transport is late, or, soon after that, an accused member turns out to be alive.
 * Each sign extends the overload by 2 s, up to 32 s. A factor is the remaining time divided by 2 s, from 1 to 8, so a single pause
 * changes nothing. Confined to the node loop.
 */
final class Overload {

    static final long SIGN_NANOS = 2_000_000_000L;
    static final int FACTOR_MAX = 8;

    /** More than {@link #FACTOR_MAX}, so that the news of a shortage have time to die down before the timeouts shrink. */
    static final int SIGNS_MAX = 16;

    /** For how long after its own overload a node counts wrong accusations. Other nodes notice a crash as quickly as ever. */
    static final long AFTERMATH_NANOS = 60_000_000_000L;

    /** A CPU limit alone delays a thread for less than this: its period is 100 ms. */
    private static final long LATE_NANOS = 150_000_000L;

    /** A refutation raises an incarnation by one. A restart, which is no sign, sets it to the wall clock's milliseconds. */
    private static final int REFUTATIONS_MAX = 100;

    private long livedNanos;
    private long nextSignNanos;
    private long lateUntilNanos;
    private long aftermathUntilNanos;
    private long patientUntilNanos;

    void onStep(long livedNanos, long delayNanos) {
        this.livedNanos = livedNanos;
        if (delayNanos >= LATE_NANOS && livedNanos >= nextSignNanos) {
            nextSignNanos = livedNanos + LATE_NANOS; // both threads report the same pause
            lateUntilNanos = extend(lateUntilNanos);
            aftermathUntilNanos = isOverloaded() ? lateUntilNanos + AFTERMATH_NANOS : aftermathUntilNanos;
            patientUntilNanos = extend(patientUntilNanos);
        }
    }

    void onAccusedAlive(long incarnationsGained) {
        if (incarnationsGained <= REFUTATIONS_MAX && livedNanos < aftermathUntilNanos) {
            patientUntilNanos = extend(patientUntilNanos);
        }
    }

    /** Whether this node itself is short of processor time. */
    boolean isOverloaded() {
        return newsIntervalFactor() > 1;
    }

    /** How many times less often this node passes on news; by its own late steps. */
    long newsIntervalFactor() {
        return factor(lateUntilNanos);
    }

    /** How many times longer this node waits for an answer, and for a suspect; by both signs. */
    long timeoutFactor() {
        return factor(patientUntilNanos);
    }

    /** The round trip to expect at least. Zero for the few late steps of a JVM that starts. */
    long roundTripNanos() {
        return Math.max(0, timeoutFactor() - 2) * PauseTolerantClock.STEP_MAX_NANOS;
    }

    private long extend(long untilNanos) {
        return Math.min(Math.max(untilNanos, livedNanos) + SIGN_NANOS, livedNanos + SIGNS_MAX * SIGN_NANOS);
    }

    private long factor(long untilNanos) {
        return Math.min(FACTOR_MAX, 1 + Math.max(0, untilNanos - livedNanos - 1) / SIGN_NANOS);
    }
}
