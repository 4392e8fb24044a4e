package dev.confab.internal.concurrent;

import dev.confab.internal.supervision.Vitals;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Restarts one piece of work with back-off, from its failure until it has succeeded. Made in advance, so that failing needs no memory. Thread-safe. */
public final class Retry {

    /** At which retry an {@code OutOfMemoryError} is blamed on the value or the application's code: after about 20 s. */
    static final int SHORTAGES_MAX = 9;

    static final ThreadLocal<@Nullable Retry> CURRENT = new ThreadLocal<>();

    private static final long PAUSE_NANOS_MIN = 100_000_000L;
    private static final long PAUSE_NANOS_MAX = 5_000_000_000L;
    private static final int PROBE_BYTES = 1 << 20;

    private final @Nullable CallbackThreads threads;
    private final Runnable restart;
    private long pauseNanos;
    private long dueNanos;
    private int shortages;
    private boolean isUncounted; // attempts between two retries do not count
    volatile @Nullable Throwable cause; // null unless the work is pending
    volatile @Nullable Retry next; // this and isListed belong to the list in CallbackThreads
    boolean isListed;

    /** Does nothing unless the executor is {@linkplain CallbackThreads#retrying retrying}. The restart must not block. */
    Retry(Executor executor, Runnable restart) {
        this.threads = executor instanceof CallbackThreads.Retrying retrying ? retrying.threads() : null;
        this.restart = restart;
    }

    /** Throws the {@code OutOfMemoryError} in a failure if the caller's {@link CoalescingTask} will run again. Call it before blaming anybody. */
    public static void rethrowShortage(Throwable failure) {
        Retry current = CURRENT.get();
        if (current != null && current.covers(failure) && Vitals.errorIn(failure) instanceof OutOfMemoryError error) {
            var unused = new byte[PROBE_BYTES]; // throws if the heap is full even without the failed code
            if (current.countShortage() < SHORTAGES_MAX) {
                throw error;
            }
        }
    }

    boolean covers(Throwable failure) {
        return threads != null && Vitals.errorIn(failure) instanceof OutOfMemoryError;
    }

    private synchronized int countShortage() {
        shortages += isUncounted ? 1 : 0;
        isUncounted = false;
        return shortages;
    }

    synchronized void failed(Throwable failure) {
        if (threads != null && cause == null) {
            cause = failure;
            pauseNanos = PAUSE_NANOS_MIN;
            dueNanos = threads.now() + pauseNanos;
            threads.retryAt(dueNanos, this);
        }
    }

    synchronized void end() {
        cause = null;
        shortages = 0;
        isUncounted = false;
    }

    /** Returns when it is due next. */
    long restartIfDue(long now) {
        long due;
        synchronized (this) {
            if (cause == null || now < dueNanos) {
                return dueNanos;
            }
            pauseNanos = Math.min(2 * pauseNanos, PAUSE_NANOS_MAX);
            due = dueNanos = now + pauseNanos;
            isUncounted = true;
        }
        restart.run();
        return due;
    }
}
