package dev.confab.internal.replica;

import dev.confab.internal.supervision.Supervisor;
import dev.confab.internal.text.Shortage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/** Runs a task once, after a delay, on a thread that may block on the disk and is not the node loop. */
@FunctionalInterface
public interface DelayedExecutor {

    /** Returns at once. May throw {@link java.util.concurrent.RejectedExecutionException} once it is shut down. */
    void run(Runnable task, Duration delay);

    /** Returns this single thread for idempotent tasks: the supervisor's repairs repeat each that an {@code Error} or a shortage cut short. */
    default DelayedExecutor retrying(Supervisor supervisor) {
        var cutShort = new ArrayDeque<Runnable>(64); // room for all, so that adding one allocates nothing
        Consumer<Runnable> attempt = task -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                if ((e instanceof Error || Shortage.of(e) != null) && !cutShort.contains(task)) {
                    cutShort.offerLast(task);
                }
                throw e;
            }
        };
        Runnable repeat = () -> {
            while (!cutShort.isEmpty()) {
                attempt.accept(cutShort.remove());
            }
        };
        supervisor.addRepair(() -> run(repeat, Duration.ZERO));
        return (task, delay) -> run(() -> attempt.accept(task), delay);
    }
}
