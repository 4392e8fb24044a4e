package dev.confab.internal.gossip.membership;

/**
 * The time that this node has lived through: runs with the clock it is stepped by, but no step counts for more than {@link
 * #STEP_MAX_NANOS}, or {@link #REST_MAX_NANOS} more if it was meant to rest. A process that was stopped for five seconds, by its garbage collector or from outside, comes back to
 * timers that all ran out meanwhile and answers that wait unread; by this time nothing ran out, so it reads the answers
 * before it accuses anybody. Confined to the node loop.
 */
final class PauseTolerantClock {

    /** Longer than any step of a healthy node, shorter than any timeout. */
    static final long STEP_MAX_NANOS = 250_000_000L;

    /** How long a node with nothing to wait for goes without a step. A longer rest would hide that it was stopped. */
    static final long REST_MAX_NANOS = 1_000_000_000L;

    /** The longest sleep while a probe is unanswered; a slightly late step still counts in full. */
    private static final long WAIT_MAX_NANOS = STEP_MAX_NANOS / 2;

    /** A step that long is a pause, unless it was planned: others may hold this node for suspect or dead by now. */
    static final long PAUSE_NANOS = 1_000_000_000L;

    /** A planned sleep that ends this late counts as unplanned. */
    private static final long LATE_MAX_NANOS = 500_000_000L;

    private boolean isStarted;
    private boolean hasPaused;
    private long delayNanos;
    private long lastNanos;
    private long livedNanos;
    private long plannedSleepNanos;

    /**
     * Returns the time lived until now; begins at 0 with the first call.
     *
     * @param isRested whether there was nothing to wait for since the last call
     */
    long at(long nowNanos, boolean isRested) {
        long step = isStarted ? nowNanos - lastNanos : 0;
        isStarted = true;
        lastNanos = nowNanos;
        hasPaused |= step >= PAUSE_NANOS && step - plannedSleepNanos >= LATE_MAX_NANOS;
        delayNanos = step - Math.max(0, plannedSleepNanos);
        plannedSleepNanos = 0;
        livedNanos += Math.min(Math.max(0, step), isRested ? REST_MAX_NANOS + STEP_MAX_NANOS : STEP_MAX_NANOS);
        return livedNanos;
    }

    /** Returns how long to sleep from now, until lived time {@code dueNanos} at most; zero while a pause waits for {@link #takePause}. */
    long planSleep(long dueNanos, long nowNanos, boolean isResting) {
        long since = isStarted ? nowNanos - lastNanos : 0;
        plannedSleepNanos = Math.min(dueNanos - livedNanos, isResting ? REST_MAX_NANOS : WAIT_MAX_NANOS);
        return hasPaused ? 0 : plannedSleepNanos - since;
    }

    /** How much later than planned the last step came. */
    long delayNanos() {
        return delayNanos;
    }

    /** Whether this node has stood still since the last call. */
    boolean takePause() {
        boolean was = hasPaused;
        hasPaused = false;
        return was;
    }
}
