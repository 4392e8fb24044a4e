package dev.confab.internal.text;

import java.time.Duration;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** A line of the log that may come many times a second: it is said at once, then once a minute with their number. Thread-safe. */
public final class RateLimitedLog {

    public static final Duration PAUSE = Duration.ofMinutes(1);

    private final LongSupplier nanoTime;
    private long count;
    private long nextNanos;

    public RateLimitedLog(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.nextNanos = nanoTime.getAsLong();
    }

    /** Calls the line if it is due, with how many there were since the last one, this one included. */
    public void say(LongConsumer line) {
        long due;
        synchronized (this) {
            count++;
            long now = nanoTime.getAsLong();
            if (now - nextNanos < 0) {
                return;
            }
            nextNanos = now + PAUSE.toNanos();
            due = count;
            count = 0;
        }
        line.accept(due);
    }

    /** What to put behind a line; nothing if there was only this one. */
    public static String suffix(long count) {
        return count == 1 ? "" : "; " + count + " of this kind since this was last said";
    }
}
