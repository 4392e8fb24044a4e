package dev.confab.internal.supervision;

import dev.confab.internal.text.Log;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * The body of a thread that repeats one task, whatever that throws. A scheduled executor would drop the task after an {@code Error}, and
 * can lose its thread while it waits.
 */
public final class Poller {

    private static final Log log = Log.of(Poller.class);

    private Poller() {}

    /** Pauses and runs the task in turn until the thread is interrupted. Logs the first of the failures in a row, and reports each {@code Error}. */
    public static void repeat(Vitals vitals, Supplier<Duration> pause, Runnable task) {
        Throwable unlogged = null;
        boolean isFailing = false;
        while (true) {
            try {
                Thread.sleep(pause.get().toMillis());
                if (unlogged != null) { // not in the catch block, where another Error would end the thread
                    log.warn("{} failed and tries again", Thread.currentThread().getName(), unlogged);
                    unlogged = null;
                }
                task.run();
                isFailing = false;
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException | Error e) {
                unlogged = isFailing ? unlogged : e;
                isFailing = true;
                vitals.failedIfError(e);
            }
        }
    }
}
