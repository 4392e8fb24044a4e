package dev.confab.internal.gossip;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The clock for the age of a view. Unlike {@link System#nanoTime} on Linux and macOS, it counts the time in which the machine sleeps.
 *
 * <p>Java has no such clock, so each reading compares the wall clock with the monotonic one. If their difference has changed, this clock
 * jumps ahead by that much. It cannot tell a sleep from a step of the wall clock, so it may count too much: timeouts, and whatever takes an
 * old view for the absence of a leader, must use {@link #awakeNanos}. A step back counts too, since it may hide a sleep. Only a sleep and
 * a step back between the same two readings can be counted too low. Thread-safe.
 */
public final class AgeClock {

    /** A smaller change is noise: the wall clock may tick only every 16 ms. So a sleep of up to twice this time may be missed. */
    static final long TOLERANCE_NANOS = 50_000_000L;

    /** A longer jump counts as this much, so that sums do not overflow. */
    static final long JUMP_NANOS_MAX = Duration.ofDays(365).toNanos();

    /** How many jumps {@link #nanosAt} remembers. */
    static final int JUMPS_MAX = 16;

    /** A shorter jump is not worth a request: slewing causes one now and then. */
    static final long NOTIFIED_NANOS_MIN = 1_000_000_000L;

    private static final long MILLI = 1_000_000L;
    private static final int READINGS_MAX = 10;

    private final LongSupplier nanoTime;
    private final LongSupplier wallMillis;
    private volatile State state;
    private volatile Runnable listener = () -> {};

    /**
     * @param offsetNanos the wall clock less the monotonic one, at the last jump
     * @param addedNanos the sum of all jumps
     * @param jumps the newest first
     */
    private record State(long offsetNanos, long addedNanos, List<Jump> jumps) {

        /** The margin covers a drift within the tolerance before the sleep, and the resolution of the wall clock. */
        private State after(Reading reading) {
            long added = addedNanos + Math.min(distance(reading.offsetNanos), JUMP_NANOS_MAX) + 2 * TOLERANCE_NANOS;
            List<Jump> latest = new ArrayList<>(jumps.subList(0, Math.min(jumps.size(), JUMPS_MAX - 1)));
            latest.add(0, new Jump(reading.awakeNanos, added));
            return new State(reading.offsetNanos, added, List.copyOf(latest));
        }

        private long distance(long otherOffsetNanos) {
            return Math.abs(otherOffsetNanos - offsetNanos);
        }
    }

    /** When a jump was noticed, and the sum of the jumps up to it. */
    private record Jump(long awakeNanos, long addedNanos) {}

    private record Reading(long awakeNanos, long offsetNanos) {}

    public AgeClock(LongSupplier nanoTime, LongSupplier wallMillis) {
        this.nanoTime = nanoTime;
        this.wallMillis = wallMillis;
        this.state = new State(readBoth().offsetNanos, 0, List.of());
    }

    public static AgeClock system() {
        return new AgeClock(System::nanoTime, System::currentTimeMillis);
    }

    /** Sets who is notified of a jump of a second or more. It runs on the thread that reads the clock, and must not block. */
    public void onJump(Runnable newListener) {
        listener = newListener;
    }

    /** Now, including sleeps. Only differences have a meaning. */
    public long nanos() {
        long awake = awakeNanos();
        return awake + state.addedNanos;
    }

    /** Now by the monotonic clock, without jumps. It notices them, so that {@link #nanosAt} places this reading after them. */
    public long awakeNanos() {
        long awake = nanoTime.getAsLong();
        if (state.distance(wallMillis.getAsLong() * MILLI - awake) <= TOLERANCE_NANOS) {
            return awake;
        }
        if (jump() >= NOTIFIED_NANOS_MIN) {
            listener.run();
        }
        return nanoTime.getAsLong();
    }

    /** What {@link #nanos} was at an earlier reading of the monotonic clock; less if the jumps before it are forgotten or were noticed late. */
    long nanosAt(long awakeNanos) {
        for (Jump jump : state.jumps) {
            if (awakeNanos - jump.awakeNanos > 0) {
                return awakeNanos + jump.addedNanos;
            }
        }
        return awakeNanos;
    }

    /** Returns the length of the jump; zero if another thread has counted it, or this one was only delayed between two readings. */
    private synchronized long jump() {
        State before = state;
        Reading reading = readBoth();
        if (before.distance(reading.offsetNanos) > TOLERANCE_NANOS) {
            state = before.after(reading);
        }
        return state.addedNanos - before.addedNanos;
    }

    /** Reads again if the thread was delayed in between, which would look like a step. */
    private Reading readBoth() {
        for (int readings = 1; ; readings++) {
            long begin = nanoTime.getAsLong();
            long wall = wallMillis.getAsLong() * MILLI;
            long end = nanoTime.getAsLong();
            if (end - begin < MILLI || readings == READINGS_MAX) {
                return new Reading(end, wall - end);
            }
        }
    }
}
