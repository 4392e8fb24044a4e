package io.atomix.utils.concurrent;

import dev.confab.internal.concurrent.SerialExecutor;
import io.atomix.utils.logging.ContextualLoggerFactory;
import io.atomix.utils.logging.LoggerContext;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;

/**
 * Takes the place of the engine's own class: the same on a {@link SerialExecutor}. The engine's hands every task through a heap of
 * timers under a lock and wakes its thread for each. Thread-safe.
 */
public class SingleThreadContext extends AbstractThreadContext {

    private static final Logger log = ContextualLoggerFactory.getLogger(
            SingleThreadContext.class, new LoggerContext(() -> Thread.currentThread().getName()));

    private final SerialExecutor executor;

    @SuppressWarnings("this-escape") // no task runs before the constructor has returned
    public SingleThreadContext(ThreadFactory factory) {
        this.executor = SerialExecutor.start(factory, failure -> log.error("a task of the engine failed; please report this", failure));
        ((AtomixThread) executor.thread()).setContext(this);
    }

    /** The executor below, for those who want to know when it has nothing left to do. */
    public SerialExecutor executor() {
        return executor;
    }

    @Override
    public void execute(Runnable task) {
        executor.execute(task);
    }

    @Override
    public Scheduled schedule(Duration delay, Runnable task) {
        SerialExecutor.Timer timer = executor.schedule(delay.toNanos(), task);
        return timer::cancel;
    }

    @Override
    public Scheduled schedule(Duration delay, Duration interval, Runnable task) {
        SerialExecutor.Timer timer = executor.repeat(delay.toNanos(), interval.toNanos(), task);
        return timer::cancel;
    }

    @Override
    public void close() {
        executor.endNow();
    }
}
