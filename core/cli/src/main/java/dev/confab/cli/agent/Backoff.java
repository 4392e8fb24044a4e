package dev.confab.cli.agent;

import java.time.Duration;
import java.util.function.LongSupplier;

/** When to try again: at once at first, and then after a delay that doubles. Confined to one thread. */
final class Backoff {
    static final Duration DELAY_MIN = Duration.ofSeconds(2);

    private final LongSupplier nanoTime;
    private long delayNanos;
    private long dueNanos;

    Backoff(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.dueNanos = nanoTime.getAsLong();
    }

    void reset() {
        delayNanos = 0;
        dueNanos = nanoTime.getAsLong();
    }

    void postpone(Duration longest) {
        delayNanos = Math.min(Math.max(2 * delayNanos, DELAY_MIN.toNanos()), longest.toNanos());
        dueNanos = nanoTime.getAsLong() + delayNanos;
    }

    long nanosLeft() {
        return dueNanos - nanoTime.getAsLong();
    }
}
