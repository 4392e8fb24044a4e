package dev.confab.internal.concurrent;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tasks of one kind that may block, run in the order in which they come, a few at a time. One that does not return while others wait is
 * left alone with its thread, and a spare thread goes on with the others; the more are blocked, the sooner. Thread-safe.
 */
public final class CallbackQueue {

    /** How many tasks may be blocked at a time before the others wait for them. */
    public static final int BLOCKED_MAX = 64;

    /** How long a task may hold up others; found out within twice that. */
    static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** When a blocked task is worth a message: if others waited for it, and if none did. */
    private static final long OVERDUE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long OVERDUE_ALONE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final CallbackThreads pool;
    private final String threadName;
    private final String subject;
    private final int width;
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>(); // a deque that fails to grow is corrupt
    private final List<Worker> working = new ArrayList<>();
    private final List<Worker> blocked = new ArrayList<>(BLOCKED_MAX);
    private boolean isEnded;

    CallbackQueue(CallbackThreads pool, String threadName, String subject, int width) {
        this.pool = pool;
        this.threadName = threadName;
        this.subject = subject;
        this.width = width;
    }

    /** Runs a task behind those that wait already. Returns whether it will: after the end none is taken. */
    public boolean offer(Runnable task) {
        synchronized (this) {
            if (isEnded) {
                return false;
            }
            waiting.add(task);
        }
        pool.lookAt(startWorker());
        return true;
    }

    /** Whether as many tasks are blocked as may be: what is offered now may wait for ever. */
    public boolean isStuck() {
        return blocked.size() >= BLOCKED_MAX && isHeldUp(pool.now()); // unlocked, since each call of the API asks
    }

    /** Drops what waits and interrupts what runs, but for the caller's own task. */
    public synchronized void endNow() {
        isEnded = true;
        waiting.clear();
        workers()
                .flatMap(worker -> Stream.ofNullable(worker.thread))
                .filter(thread -> thread != Thread.currentThread())
                .forEach(Thread::interrupt);
    }

    synchronized void end() {
        isEnded = true;
    }

    /** Whether something runs or waits, but for the caller's own task. */
    synchronized boolean isBusy() {
        return !waiting.isEmpty() || workers().anyMatch(worker -> worker.thread != Thread.currentThread());
    }

    /** Whether something waits that will run, if somebody looks. */
    synchronized boolean canGoOn() {
        return !waiting.isEmpty() && !isStuck();
    }

    /** Replaces a worker that holds up others; returns when to look again. */
    long look(long now) {
        synchronized (this) {
            if (waiting.isEmpty()) {
                return nextOverdue(now);
            } else if (blocked.size() < BLOCKED_MAX && isHeldUp(now)) {
                blocked.add(working.remove(0));
            }
        }
        return startWorker() == CallbackThreads.NEVER ? CallbackThreads.NEVER : now + patience();
    }

    /** The tasks that do not return. */
    synchronized List<BlockedCallback> overdue(long now) {
        return workers()
                .filter(worker -> worker.thread != null && overdueAt(worker) <= now)
                .map(worker -> new BlockedCallback(subject, worker.thread, worker.sinceNanos))
                .toList();
    }

    private long nextOverdue(long now) {
        return workers().mapToLong(this::overdueAt).filter(at -> at > now).min().orElse(CallbackThreads.NEVER);
    }

    private long overdueAt(Worker worker) {
        return worker.sinceNanos + (blocked.contains(worker) ? OVERDUE_NANOS : OVERDUE_ALONE_NANOS);
    }

    /** Whether all tasks that may run at a time have run for long. */
    private synchronized boolean isHeldUp(long now) {
        return working.size() == width && working.stream().allMatch(worker -> now - worker.sinceNanos >= patience());
    }

    private synchronized long patience() {
        return blocked.size() < BLOCKED_MAX ? PATIENCE_NANOS / (1 + blocked.size()) : PATIENCE_NANOS;
    }

    private Stream<Worker> workers() {
        return Stream.concat(working.stream(), blocked.stream());
    }

    private synchronized @Nullable Worker workerIfFree() {
        if (working.size() >= width || waiting.isEmpty()) {
            return null;
        }
        Worker worker = new Worker();
        working.add(worker);
        return worker;
    }

    /** Starts one if there is room; returns when to look again. After a failure the supervisor does, with back-off. */
    private long startWorker() {
        Worker worker = null;
        try {
            worker = workerIfFree();
            if (worker != null) {
                pool.threads().execute(worker);
            }
            return pool.now() + (worker == null ? PATIENCE_NANOS : OVERDUE_ALONE_NANOS);
        } catch (RuntimeException | Error e) {
            remove(worker);
            pool.failed(e);
            return CallbackThreads.NEVER;
        }
    }

    private synchronized void remove(@Nullable Worker worker) {
        working.remove(worker);
        blocked.remove(worker);
    }

    private synchronized @Nullable Runnable next(Worker worker) {
        Runnable task = working.contains(worker) ? waiting.poll() : null;
        worker.sinceNanos = pool.now();
        worker.thread = Thread.currentThread();
        if (task == null) {
            remove(worker);
        }
        return task;
    }

    /** Runs one task after the other, until there is none or another has taken its place. Guarded by the queue. */
    final class Worker implements Runnable {

        private @Nullable Thread thread;
        private long sinceNanos = pool.now(); // when its task began

        @Override
        public void run() {
            try {
                Thread own = Thread.currentThread();
                if (!own.getName().equals(threadName)) {
                    own.setName(threadName);
                }
                for (Runnable task = next(this); task != null; task = next(this)) {
                    task.run();
                    Thread.interrupted(); // is not meant for the next
                }
            } catch (Throwable e) { // not of the application's code: tasks catch that
                remove(this);
                pool.failed(e);
                pool.lookAt(pool.now() + PATIENCE_NANOS);
            }
        }
    }
}
