package dev.confab.internal.gossip;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Decides when the parts of a node are stepped: all together, soon after something has happened and when the first of them is due, and
 * never more often than once per {@link #TICK_NANOS}. Between that the node sleeps. Confined to the node loop, but for {@link
 * #isAwake}.
 */
public final class Stepper {

    /** The time between two steps of a busy node, and how late a part may be stepped. */
    public static final long TICK_NANOS = 20_000_000L;

    /** Stands for "never" in sums of times, which must not overflow. */
    private static final long REST_NANOS_MAX = Long.MAX_VALUE / 2;

    private final List<? extends Steppable> parts;
    private final LongSupplier nanoTime;
    private final Consumer<Error> onError;
    private final long[] partDueNanos;
    private long lastNanos;
    private long dueNanos;
    private volatile boolean isAwake = true;

    /** The first step is due at once. A part's {@code Error} is reported, and the later parts still get their step. */
    public Stepper(List<? extends Steppable> parts, LongSupplier nanoTime, Consumer<Error> onError) {
        this.onError = onError;
        this.parts = parts;
        this.partDueNanos = new long[parts.size()];
        this.nanoTime = nanoTime;
        this.dueNanos = nanoTime.getAsLong();
        this.lastNanos = dueNanos - TICK_NANOS;
    }

    /**
     * Steps the parts if that is due. Call it whenever the loop has done what there was to do, and when the returned time is over.
     *
     * @param hasHappened whether there was something to do; as more may come, a step that is due since less than a tick waits for the
     *     next call
     * @return how long it need not be called unless something happens; zero or less if it wants to be called at once
     */
    public long turn(boolean hasHappened) {
        long now = nanoTime.getAsLong();
        if (hasHappened && dueNanos - now > 0) {
            long next = lastNanos + TICK_NANOS;
            dueNanos = next - now > 0 ? earlier(next, dueNanos) : now;
            isAwake = true;
        }
        if (now - dueNanos >= (hasHappened ? TICK_NANOS : 0)) {
            step(now);
        }
        return dueNanos - now;
    }

    /**
     * Whether a step comes within a tick by itself. Who gives a part something to do from another thread asks this afterwards, and if it
     * is not so has the loop run anything. Thread-safe.
     */
    public boolean isAwake() {
        return isAwake;
    }

    /** Updates the due time of one of the parts without a step, after something has happened that concerns no other. */
    public void reschedule(Steppable part) {
        if (!isAwake) {
            updateDue(parts.indexOf(part));
            scheduleFirstDue();
        }
    }

    private void step(long now) {
        lastNanos = now;
        dueNanos = now + TICK_NANOS; // also if a part fails
        isAwake = true;
        for (int part = 0; part < parts.size(); part++) {
            try {
                parts.get(part).onTick();
            } catch (Error e) {
                onError.accept(e);
            }
        }
        isAwake = false; // before the parts are asked: what comes after that they may not know of
        for (int part = 0; part < parts.size(); part++) {
            updateDue(part);
        }
        scheduleFirstDue();
    }

    private void updateDue(int part) {
        long rest = Math.max(0, Math.min(parts.get(part).nanosUntilDue(), REST_NANOS_MAX));
        partDueNanos[part] = nanoTime.getAsLong() + rest;
    }

    private void scheduleFirstDue() {
        long rest = REST_NANOS_MAX;
        for (long due : partDueNanos) {
            rest = Math.min(rest, due - lastNanos);
        }
        dueNanos = lastNanos + Math.max(rest, TICK_NANOS);
        isAwake = rest <= TICK_NANOS;
    }

    private static long earlier(long one, long other) {
        return one - other < 0 ? one : other;
    }
}
