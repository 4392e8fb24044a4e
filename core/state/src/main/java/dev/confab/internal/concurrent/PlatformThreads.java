package dev.confab.internal.concurrent;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Keeps virtual threads off the locks that the node loop takes. A virtual thread that is next for a lock needs a carrier, which takes
 * seconds under overload, and the loop would wait behind it. So it hands its step to a platform thread, and waits without a lock.
 *
 * <p>Thread-safe. The caller holds no lock of the node, and the step neither blocks nor runs code of the application.
 */
public final class PlatformThreads {

    private static final int THREADS_MAX = 4;

    /** The queue takes no lock, and has at most one step for each waiting thread. Idle threads end after a second. */
    private static final ThreadPoolExecutor executor = new ThreadPoolExecutor(
            THREADS_MAX, THREADS_MAX, 1, TimeUnit.SECONDS, new LinkedTransferQueue<>(), PlatformThreads::newThread);

    static {
        executor.allowCoreThreadTimeOut(true);
    }

    private PlatformThreads() {}

    /** Returns or throws what the step does. On a platform thread, that is a plain call. */
    public static <T> T get(Supplier<T> step) {
        if (!Thread.currentThread().getClass().getName().equals("java.lang.VirtualThread")) {
            return step.get();
        }
        try {
            return CompletableFuture.supplyAsync(step, executor).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    public static void run(Runnable step) {
        var unused = get(() -> {
            step.run();
            return step;
        });
    }

    private static Thread newThread(Runnable task) {
        return DetachedThreads.factory(own -> new Thread(null, own, "confab-for-virtual-threads", 0, false))
                .newThread(task);
    }
}
