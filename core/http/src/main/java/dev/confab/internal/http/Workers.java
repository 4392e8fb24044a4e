package dev.confab.internal.http;

import dev.confab.internal.concurrent.DetachedThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A few threads with a bounded queue, for one kind of work. The threads end when there is none. Thread-safe. */
public final class Workers implements Executor {
    private static final int IDLE_SECONDS = 10;

    private final ThreadPoolExecutor pool;

    /** Past {@code waitingMax} tasks, {@link #execute} throws a {@link RejectedExecutionException} with a message for the client. */
    public Workers(String name, int threads, int waitingMax) {
        pool = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(waitingMax),
                DetachedThreads.factory(task -> new Thread(null, task, name, 0, false)),
                (task, full) -> {
                    throw new RejectedExecutionException(
                            full.isShutdown()
                                    ? "this node is closing; ask another"
                                    : waitingMax + " requests are waiting already; try again in a moment");
                });
        pool.allowCoreThreadTimeOut(true);
    }

    @Override
    public void execute(Runnable task) {
        pool.execute(task);
    }

    /** Drops the waiting tasks. Running ones are not interrupted: that would close the files that they read. */
    public void close() {
        pool.shutdown();
        pool.getQueue().clear();
    }
}
