package dev.confab.internal.concurrent;

import java.util.concurrent.atomic.LongAdder;

/** How many calls of one kind returned since the start, how long they took together, and how many of them failed. Thread-safe. */
public final class CallTotals {

    private final LongAdder count = new LongAdder();
    private final LongAdder nanos = new LongAdder();
    private final LongAdder failures = new LongAdder();

    /** Counts a call that returned or threw after that time. */
    public void returned(long tookNanos) {
        count.increment();
        nanos.add(tookNanos);
    }

    /** Counts a failure, also if the call could not be made. */
    public void failed() {
        failures.increment();
    }

    public long count() {
        return count.sum();
    }

    public long nanos() {
        return nanos.sum();
    }

    public long failures() {
        return failures.sum();
    }
}
