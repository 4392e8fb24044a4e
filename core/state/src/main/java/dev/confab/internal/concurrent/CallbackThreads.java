package dev.confab.internal.concurrent;

import dev.confab.internal.supervision.Supervisor;
import dev.confab.internal.supervision.Vitals;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.Shortage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The threads of a node on which code of the application runs: dependents of futures, listeners, decoders. Each kind has a {@link
 * CallbackQueue}, and none waits for another. Code that blocks keeps its thread; if others wait behind it, a spare one goes on with
 * them, and the log and {@link #problem} say what blocks. Threads that have nothing to do end. Thread-safe.
 */
public final class CallbackThreads {

    static final long NEVER = Long.MAX_VALUE;

    private static final Log log = Log.of(CallbackThreads.class);
    private static final long IDLE_SECONDS = 30;
    private static final long WARNING_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long ALARM_LATE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int NAMED_MAX = 3;

    private final String node;
    private final Alarm alarm;
    private final LongSupplier nanoTime;
    private final long originNanos;
    private final ThreadPoolExecutor threads;
    private final List<CallbackQueue> queues = new CopyOnWriteArrayList<>();
    private final AtomicLong nextLook = new AtomicLong(NEVER);
    private final Vitals vitals;
    private volatile Set<BlockedCallback> warned = Set.of();
    private volatile long quietUntil;
    private @Nullable Retry retries; // the head of a list; guarded by this

    record Retrying(CallbackThreads threads, Executor executor) implements Executor {
        @Override
        public void execute(Runnable task) {
            executor.execute(task);
        }
    }

    /** Runs a task once, after a delay, on a thread that code of the application cannot block. */
    public interface Alarm {
        void after(long delayNanos, Runnable task);
    }

    /** @param node for the log and the names of threads */
    public CallbackThreads(String node, Alarm alarm, LongSupplier nanoTime, Supervisor supervisor) {
        this.vitals = supervisor.watch("the threads for callbacks");
        this.node = node;
        this.alarm = alarm;
        this.nanoTime = nanoTime;
        this.originNanos = nanoTime.getAsLong();
        this.threads = new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE, // each queue has its bound
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                DetachedThreads.factory(CallbackThread::new));
        supervisor.addRepair(this::look);
    }

    /** Wraps an executor so that each {@link CoalescingTask} and {@link ResultFuture} on it gets a working {@link Retry}. */
    public Executor retrying(Executor executor) {
        return new Retrying(this, executor);
    }

    /** Whether the caller is code of the application that a node called. */
    public static boolean isCurrent() {
        return Thread.currentThread() instanceof CallbackThread;
    }

    /**
     * Adds a queue.
     *
     * @param purpose the last part of its threads' names
     * @param subject what its tasks are, for messages, as in "a listener"
     * @param width how many tasks run at a time if none blocks
     */
    public CallbackQueue queue(String purpose, String subject, int width) {
        CallbackQueue queue = new CallbackQueue(this, "confab-" + node + "-" + purpose, subject, width);
        queues.add(queue);
        return queue;
    }

    /** What an operator should know: which code of the application does not return, or has not got a change. */
    public Optional<String> problem() {
        return describe(overdue())
                .or(() -> Optional.ofNullable(pendingRetries())
                        .map(retry -> retry.cause)
                        .map(cause -> "a listener, setting or bean has not got the last change, and is retried: "
                                + Shortage.textOr(
                                        cause, "its executor threw " + cause + "; enlarge its queue or pool")));
    }

    /**
     * Takes no more tasks, runs those that wait, and waits for their end until then. The caller's own task does not count.
     *
     * @return whether all have ended
     */
    public boolean end(long untilNanos) {
        try {
            queues.forEach(CallbackQueue::end);
            while (queues.stream().anyMatch(CallbackQueue::isBusy)) {
                if (untilNanos - nanoTime.getAsLong() <= 0 || !sleep()) {
                    threads.execute(this::endLate);
                    return false;
                }
                queues.forEach(queue -> queue.look(now())); // the alarm may have ended before
            }
            threads.shutdown();
            return true;
        } catch (RuntimeException | Error e) { // idle threads end by themselves
            failed(e);
            return false;
        }
    }

    /** Nobody waits for the end any more, but what is behind a blocked task must run: somebody may wait for that. */
    private void endLate() {
        while (queues.stream().anyMatch(CallbackQueue::canGoOn) && sleep()) {
            queues.forEach(queue -> queue.look(now()));
        }
        threads.shutdown();
    }

    private static boolean sleep() {
        try {
            TimeUnit.MILLISECONDS.sleep(1);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Counted from the start, so that two of them can be compared. */
    long now() {
        return nanoTime.getAsLong() - originNanos;
    }

    Executor threads() {
        return threads;
    }

    /** Has all queues and retries looked at by then, or else by the supervisor's repair. Never throws. */
    void lookAt(long at) {
        try {
            long now = now();
            long planned = nextLook.get();
            if (planned < now - ALARM_LATE_NANOS) { // the alarm's thread is stalled
                nextLook.compareAndSet(planned, NEVER);
            }
            if (at < nextLook.getAndAccumulate(at, Math::min)) {
                alarm.after(Math.max(0, at - now), () -> {
                    if (nextLook.get() == at) { // else another look came first, and planned the next
                        look();
                    }
                });
            }
        } catch (RuntimeException | Error e) {
            failed(e);
        }
    }

    void failed(Throwable cause) {
        vitals.failed(cause);
    }

    synchronized void retryAt(long at, Retry retry) {
        if (!retry.isListed) {
            retry.isListed = true;
            retry.next = retries;
            retries = retry;
        }
        lookAt(at);
    }

    /** Unlinks those that have ended, and returns the first of the others. */
    private synchronized @Nullable Retry pendingRetries() {
        Retry previous = null;
        for (Retry each = retries; each != null; each = each.next) {
            each.isListed = each.cause != null;
            if (each.isListed) {
                previous = each;
            } else if (previous == null) {
                retries = each.next;
            } else {
                previous.next = each.next;
            }
        }
        return retries;
    }

    private void look() {
        nextLook.set(NEVER);
        long now = now();
        long next = NEVER;
        for (CallbackQueue queue : queues) {
            next = Math.min(next, queue.look(now));
        }
        for (Retry each = pendingRetries(); each != null; each = each.next) {
            next = Math.min(next, each.restartIfDue(now));
        }
        lookAt(Math.min(next, warn(now)));
    }

    /** Warns of those that were not among the last ones, all together; returns when to look again. */
    private long warn(long now) {
        List<BlockedCallback> overdue = overdue();
        if (warned.containsAll(overdue)) {
            return NEVER;
        }
        if (now >= quietUntil) {
            quietUntil = now + WARNING_PAUSE_NANOS;
            warned = Set.copyOf(overdue);
            describe(overdue).ifPresent(text -> log.warn("[{}] {}", node, text));
            return NEVER;
        }
        return quietUntil;
    }

    private List<BlockedCallback> overdue() {
        long now = now();
        return queues.stream()
                .flatMap(queue -> queue.overdue(now).stream())
                .sorted(Comparator.comparingLong(BlockedCallback::sinceNanos))
                .toList();
    }

    private Optional<String> describe(List<BlockedCallback> blocked) {
        if (blocked.isEmpty()) {
            return Optional.empty();
        }
        long now = now();
        String named =
                blocked.stream().limit(NAMED_MAX).map(one -> one.describe(now)).collect(Collectors.joining("; "));
        String more = blocked.size() > NAMED_MAX ? "; and " + (blocked.size() - NAMED_MAX) + " more" : "";
        return Optional.of("code of the application does not return: " + named + more
                + "; run what may block on an executor of the application");
    }

    /** Inherits nothing of the thread that happens to need it first. */
    private final class CallbackThread extends Thread {

        private CallbackThread(Runnable task) {
            super(null, task, "confab-callback", 0, false);
            setUncaughtExceptionHandler((dead, cause) -> failed(cause));
        }
    }
}
