package dev.confab.internal.local;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.concurrent.CallbackQueue;
import dev.confab.internal.concurrent.CallbackThreads;
import dev.confab.internal.concurrent.DetachedThreads;
import dev.confab.internal.concurrent.SerialExecutor;
import dev.confab.internal.gossip.NodeLoop;
import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.gossip.Stepper;
import dev.confab.internal.replica.DelayedExecutor;
import dev.confab.internal.text.Log;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * A node's own threads, each a daemon and named for what it does: the loop, which steps the protocols and applies commits; the one that
 * may block on the disk; the one that checks writes again; the one that decrypts; and those on which code of the application runs. Nothing of the node's own
 * runs on the latter. Thread-safe.
 */
public final class NodeThreads {

    /** How many listeners run at a time if none blocks. */
    static final int LISTENER_THREADS = 3;

    /** How many settings are made at a time if no decoder blocks. */
    static final int SETTING_THREADS = 2;

    private static final Log log = Log.of(NodeThreads.class);
    private static final int IDLE_SECONDS = 30;

    private final PeerId node;
    private final SerialExecutor loop;
    private final SteppedLoop steppedLoop;
    private final ScheduledThreadPoolExecutor disk;
    private final ScheduledThreadPoolExecutor checks;
    private final ScheduledThreadPoolExecutor unsealing;
    private final ScheduledThreadPoolExecutor backups;
    private final CallbackThreads callbacks;
    private final CallbackQueue futures;
    private final CallbackQueue nestedFutures;
    private final CallbackQueue listeners;
    private final CallbackQueue settings;

    public NodeThreads(PeerId node) {
        this.node = node;
        this.loop = serialExecutor("loop");
        this.steppedLoop = new SteppedLoop(loop);
        this.disk = thread("disk");
        this.checks = threadWhileUsed("checks");
        this.unsealing = threadWhileUsed("unseal");
        this.backups = threadWhileUsed("backups");
        backups.setCorePoolSize(2);
        this.callbacks = new CallbackThreads(node.name(), loop::schedule, System::nanoTime);
        this.futures = callbacks.queue("futures", "what depends on a future", 1);
        this.nestedFutures = callbacks.queue("futures", "what depends on a future", 1);
        this.listeners = callbacks.queue("listeners", "a listener", LISTENER_THREADS);
        this.settings = callbacks.queue("settings", "a decoder or function of a setting", SETTING_THREADS);
    }

    /** One task at a time, in order. What is given after the end is dropped. */
    public NodeLoop loop() {
        return steppedLoop;
    }

    /**
     * Where what depends on the result of a call runs, in order. Calls that are made by code of the application which runs on this node's
     * threads have a queue of their own: what waits there for a second call must not be in its way.
     */
    public CallbackQueue dependents() {
        return CallbackThreads.isCurrent() ? nestedFutures : futures;
    }

    /** Which code of the application does not return; empty when all did. */
    public Optional<String> blocked() {
        return callbacks.problem();
    }

    /**
     * Where a write departs: at once, but for those that code of the application makes on this node's threads. These go over the loop, so
     * that the writes which follow the answers of one batch travel together as well.
     */
    public Executor departures() {
        return task -> {
            if (!CallbackThreads.isCurrent() || !loop.offer(task)) {
                task.run();
            }
        };
    }

    /** For steps of writes that take their time; after the end in the caller's thread, for none may hang. */
    public Executor checks() {
        return task -> {
            try {
                checks.execute(guarded(task));
            } catch (RejectedExecutionException e) {
                guarded(task).run();
            }
        };
    }

    /** Sealed values are decrypted here, one task at a time, in order. What is given after the end is dropped. */
    Executor unsealing() {
        return task -> {
            try {
                unsealing.execute(guarded(task));
            } catch (RejectedExecutionException e) {
                // nobody waits for it any more
            }
        };
    }

    /** Two threads for the directory of the backups. They may hang, so the end does not wait for them; later tasks are dropped. */
    public Executor backups() {
        return task -> {
            try {
                backups.execute(guarded(task));
            } catch (RejectedExecutionException e) {
                log.debug("[{}] is closed, and does no more work on backups", node, e);
            }
        };
    }

    /** Listeners run here, unless they bring an executor. What is given after the end is dropped. */
    public Executor listeners() {
        return listeners::offer;
    }

    /**
     * Settings are decoded here if that takes time or runs code of the application. After close, tasks run in the caller: threads of the
     * application still read closed settings then, and wait for each other's turn.
     */
    Executor settings() {
        return task -> {
            if (!settings.offer(task)) {
                task.run();
            }
        };
    }

    public DelayedExecutor disk() {
        return (task, delay) -> disk.schedule(guarded(task), delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Runs on a thread of its own what may hang at the end; the future completes when it is over, however it ended. */
    public CompletableFuture<Void> apart(Runnable task) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        Runnable last = guarded(task);
        named("confab-" + node + "-close")
                .newThread(() -> {
                    last.run();
                    over.complete(null);
                })
                .start();
        return over;
    }

    /** Has the loop step those parts from now on, see {@link Stepper}. */
    public void step(List<? extends Steppable> parts) {
        steppedLoop.start(parts);
    }

    /** Says that something was given to a part without {@link NodeLoop#execute}; the loop sees to it within a tick. Thread-safe. */
    public void wakeLoop() {
        steppedLoop.wake();
    }

    /** Runs a task on the loop after a delay; dropped after the end. Cancel what is no longer needed. */
    public SerialExecutor.Timer later(Duration delay, Runnable task) {
        return loop.schedule(delay.toNanos(), task);
    }

    /** Ends the loop: when this returns in time, no protocol is stepped and no commit applied any more. */
    public void endLoop(long untilNanos) {
        loop.end();
        await(loop, "loop", untilNanos);
    }

    /** Waits for the end of the loop, however long that takes. */
    public void awaitLoop() {
        loop.awaitEnd(System.nanoTime() + TimeUnit.DAYS.toNanos(1));
    }

    /**
     * Ends all threads, waiting for them until that time. Listeners and decoders that still run are interrupted. The others are not: the
     * disk's thread finishes its write, and all futures are told.
     */
    public void end(long untilNanos) {
        loop.end();
        disk.shutdown();
        checks.shutdown();
        unsealing.shutdown();
        backups.shutdown();
        await(disk, "disk", untilNanos);
        await(checks, "checks", untilNanos);
        await(unsealing, "unseal", untilNanos);
        if (!hasEnded(callbacks.end(untilNanos), "code of the application")) {
            listeners.endNow();
            settings.endNow();
        }
    }

    /** An error in one task must not end the thread's other work, nor go unseen. */
    private Runnable guarded(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                failed(e);
            }
        };
    }

    private void failed(Throwable cause) {
        log.error("[{}] a task failed, the node goes on; please report this", node, cause);
    }

    private void await(SerialExecutor serialExecutor, String purpose, long untilNanos) {
        hasEnded(serialExecutor.awaitEnd(untilNanos), purpose);
    }

    private void await(ScheduledThreadPoolExecutor executor, String purpose, long untilNanos) {
        try {
            long left = Math.max(0, untilNanos - System.nanoTime());
            hasEnded(executor.awaitTermination(left, TimeUnit.NANOSECONDS), purpose);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean hasEnded(boolean isOver, String purpose) {
        if (!isOver) {
            log.warn("[{}] the thread for {} is still busy and is left to itself", node, purpose);
        }
        return isOver;
    }

    private SerialExecutor serialExecutor(String purpose) {
        return SerialExecutor.start(named("confab-" + node + "-" + purpose), this::failed);
    }

    private ScheduledThreadPoolExecutor threadWhileUsed(String purpose) {
        ScheduledThreadPoolExecutor executor = thread(purpose);
        executor.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    private ScheduledThreadPoolExecutor thread(String purpose) {
        ScheduledThreadPoolExecutor executor =
                new ScheduledThreadPoolExecutor(1, named("confab-" + node + "-" + purpose));
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        executor.setContinueExistingPeriodicTasksAfterShutdownPolicy(false);
        executor.setRemoveOnCancelPolicy(true);
        return executor;
    }

    private static ThreadFactory named(String name) {
        return DetachedThreads.factory(task -> new Thread(null, task, name, 0, false));
    }
}
