package io.atomix.utils.concurrent;

import dev.confab.internal.concurrent.SerialExecutor;
import dev.confab.internal.raft.engine.RaftThreads;
import io.atomix.utils.logging.ContextualLoggerFactory;
import io.atomix.utils.logging.LoggerContext;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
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
        this.executor = SerialExecutor.start(factory, failure -> {
            if (!RaftThreads.report(Thread.currentThread(), failure)) {
                log.error("a task of the engine failed; please report this", failure);
            }
        });
        try {
            ((AtomixThread) executor.thread()).setContext(this);
            RaftThreads.adopt(this);
        } catch (Error e) {
            executor.endNow();
            throw e;
        }
    }

    /** The executor below, for those who want to know when it has nothing left to do. */
    public SerialExecutor executor() {
        return executor;
    }

    public boolean isIdle() {
        return LockSupport.getBlocker(executor.thread()) == executor;
    }

    @Override
    public void execute(Runnable task) {
        try {
            executor.execute(task);
        } catch (Error e) { // the caller may be a future, which would swallow it
            RaftThreads.report(executor.thread(), e);
            throw e;
        }
    }

    @Override
    public Scheduled schedule(Duration delay, Runnable task) {
        return schedule(delay, Duration.ZERO, task); // without an interval it runs once
    }

    @Override
    public Scheduled schedule(Duration delay, Duration interval, Runnable task) {
        try {
            return executor.repeat(delay.toNanos(), interval.toNanos(), task)::cancel;
        } catch (Error e) { // as in execute; the engine schedules the steps of a compaction within futures
            RaftThreads.report(executor.thread(), e);
            throw e;
        }
    }

    @Override
    public void close() {
        executor.endNow();
    }
}
