package dev.confab.internal.statuspage;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A few threads with a short queue, for one kind of work. The threads end when there is none. Thread-safe. */
final class Workers implements Executor {

    /** How many tasks may wait for a thread. */
    static final int WAITING_MAX = 32;

    private static final int IDLE_SECONDS = 10;

    private final ThreadPoolExecutor pool;

    Workers(String purpose, int threads) {
        pool = new ThreadPoolExecutor(
                threads, threads, IDLE_SECONDS, TimeUnit.SECONDS, new ArrayBlockingQueue<>(WAITING_MAX), task -> {
                    Thread thread = new Thread(task, "confab-status-page-" + purpose);
                    thread.setDaemon(true);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
    }

    /** Makes the answer on one of the threads; answers 503 at once if the queue is full. */
    CompletableFuture<PageResponse> answer(Supplier<PageResponse> answer) {
        try {
            return CompletableFuture.supplyAsync(answer, pool);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(
                    PageResponse.line(503, WAITING_MAX + " requests are waiting already; try again in a moment"));
        }
    }

    @Override
    public void execute(Runnable task) {
        pool.execute(task);
    }

    /** Drops the waiting tasks. Running ones are not interrupted: that would close the files that they read. */
    void close() {
        pool.shutdown();
        pool.getQueue().clear();
    }
}
