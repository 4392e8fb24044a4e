package dev.confab.internal.replica;

import dev.confab.internal.supervision.Supervisor;
import dev.confab.internal.supervision.Vitals;
import dev.confab.internal.text.Shortage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Runs a task once, after a delay, on a thread that may block on the disk and is not the node loop. */
@FunctionalInterface
public interface DelayedExecutor {

    /** Returns at once. May throw {@link RejectedExecutionException} once it is shut down. */
    void run(Runnable task, Duration delay);

    /** As {@link #run}, for a task that is not needed after the shutdown, such as a retry or a periodic check. */
    default void runUnlessShutDown(Runnable task, Duration delay) {
        try {
            run(task, delay);
        } catch (RejectedExecutionException shutDown) {
            // The node is closing, which is no failure of the caller.
        }
    }

    /** Returns this single thread for idempotent tasks: the supervisor's repairs run each that a shortage cut short or kept out of the queue. */
    default DelayedExecutor retrying(Supervisor supervisor) {
        Vitals vitals = supervisor.watch("the disk thread");
        var cutShort = new ArrayDeque<Runnable>(64); // room for all, so that adding one allocates nothing
        BiConsumer<Runnable, Throwable> onFailure = (task, cause) -> {
            synchronized (cutShort) {
                if (Shortage.of(cause) != null && !cutShort.contains(task)) {
                    cutShort.offerLast(task);
                }
            }
            vitals.failed(cause);
        };
        Consumer<Runnable> attempt = task -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                onFailure.accept(task, e);
            }
        };
        supervisor.addRepair(() -> {
            synchronized (cutShort) {
                for (; !cutShort.isEmpty(); cutShort.remove()) {
                    Runnable task = cutShort.element();
                    runUnlessShutDown(() -> attempt.accept(task), Duration.ZERO);
                }
            }
        });
        return (task, delay) -> {
            try {
                run(() -> attempt.accept(task), delay);
            } catch (OutOfMemoryError e) {
                onFailure.accept(task, e);
            }
        };
    }
}
