package dev.confab.internal.supervision;

import dev.confab.internal.text.Shortage;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Threads for a node's own work that may block. If a thread dies or cannot be started, its tasks wait until the {@link Supervisor} gets
 * another. With one thread, tasks run in order. Thread-safe.
 */
public final class SupervisedPool implements Executor {

    /** How long a task may run before a single thread counts as stalled. */
    private static final Duration TASK_MAX = Duration.ofMinutes(1);

    private static final int IDLE_SECONDS = 30;

    private final Supervisor supervisor;
    private final Vitals vitals;
    private final ScheduledThreadPoolExecutor pool;
    private final Runnable repair = this::replaceThread;

    /** The name is for messages, as in "the disk thread". */
    public SupervisedPool(Supervisor supervisor, String name, int threads, ThreadFactory factory) {
        Vitals watched = supervisor.watch(name, TASK_MAX);
        this.supervisor = supervisor;
        this.vitals = watched;
        this.pool = new ScheduledThreadPoolExecutor(threads, worker -> {
            Thread thread = factory.newThread(worker);
            thread.setUncaughtExceptionHandler((dead, cause) -> watched.failed(cause));
            return thread;
        });
        pool.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        supervisor.addRepair(repair);
    }

    /** Lets idle threads end. Returns this pool. */
    public SupervisedPool whileUsed() {
        pool.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        pool.allowCoreThreadTimeOut(true);
        return this;
    }

    /** Drops the task after the end. */
    @Override
    public void execute(Runnable task) {
        offer(task, Duration.ZERO);
    }

    /** Runs a task after that delay. Returns false after the end. */
    public boolean offer(Runnable task, Duration delay) {
        try {
            var unused = pool.schedule(() -> run(task), delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            return false;
        } catch (OutOfMemoryError e) {
            vitals.failed(e);
            if (Shortage.of(e) != Shortage.THREADS) { // the pool queues a task before it starts a thread
                throw e;
            }
        }
        return true;
    }

    /** Tasks that are due still run, later ones do not. Returns at once. */
    public void end() {
        pool.shutdown();
        supervisor.removeRepair(repair);
        vitals.close();
    }

    /** Waits for the end until that {@link System#nanoTime}; returns whether it came. */
    public boolean awaitEnd(long untilNanos) {
        try {
            return pool.awaitTermination(untilNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return pool.isTerminated();
        }
    }

    private void run(Runnable task) {
        try {
            if (pool.getCorePoolSize() == 1) {
                vitals.busy();
            }
            task.run();
        } catch (RuntimeException | Error e) {
            vitals.failed(e);
        } finally {
            vitals.idle();
        }
    }

    private void replaceThread() {
        if (!pool.getQueue().isEmpty()) {
            pool.prestartCoreThread();
        }
    }
}
