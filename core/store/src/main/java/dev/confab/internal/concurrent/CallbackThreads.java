package dev.confab.internal.concurrent;

import dev.confab.internal.text.Log;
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
    private static final int NAMED_MAX = 3;

    private final String node;
    private final Alarm alarm;
    private final LongSupplier nanoTime;
    private final long originNanos;
    private final ThreadPoolExecutor threads;
    private final List<CallbackQueue> queues = new CopyOnWriteArrayList<>();
    private final AtomicLong nextLook = new AtomicLong(NEVER);
    private Set<BlockedCallback> warned = Set.of(); // this and the next confined to the alarm's thread
    private long quietUntil;

    /** Runs a task once, after a delay, on a thread that code of the application cannot block. */
    public interface Alarm {
        void after(long delayNanos, Runnable task);
    }

    /** @param node for the log and the names of threads */
    public CallbackThreads(String node, Alarm alarm, LongSupplier nanoTime) {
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

    /** What an operator should know: which code of the application does not return. Empty when all did. */
    public Optional<String> problem() {
        return describe(overdue());
    }

    /**
     * Takes no more tasks, runs those that wait, and waits for their end until then. The caller's own task does not count.
     *
     * @return whether all have ended
     */
    public boolean end(long untilNanos) {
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

    /** Has all queues looked at by then. */
    void lookAt(long at) {
        if (at < nextLook.getAndAccumulate(at, Math::min)) {
            alarm.after(Math.max(0, at - now()), () -> {
                if (nextLook.compareAndSet(at, NEVER)) { // else another look came first, and planned the next
                    look();
                }
            });
        }
    }

    void failed(Throwable cause) {
        log.error("[{}] a task failed, the node goes on; please report this", node, cause);
    }

    private void look() {
        long now = now();
        long next = NEVER;
        for (CallbackQueue queue : queues) {
            next = Math.min(next, queue.look(now));
        }
        next = Math.min(next, warn(now));
        if (next != NEVER) {
            lookAt(next);
        }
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
    private static final class CallbackThread extends Thread {

        private CallbackThread(Runnable task) {
            super(null, task, "confab-callback", 0, false);
        }
    }
}
