package dev.confab.internal.concurrent;

import dev.confab.internal.supervision.Vitals;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One thread that runs tasks in the order in which they come, and timers. A sleeping executor is woken once, however many tasks
 * come meanwhile: on the way of a write the wake-ups cost more than the work. No {@code Error} ends the thread or loses a
 * timer. Thread-safe.
 */
public final class SerialExecutor implements Executor {

    /** How many tasks may go before a timer that is due, and before {@link #afterRun}. */
    private static final int RUN_MAX = 64;

    /** Keeps a turn that always fails from taking a whole core. */
    private static final long FAILURE_PAUSE_NANOS = 10_000_000L;

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final PriorityQueue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::rank));
    private final AtomicBoolean isAsleep = new AtomicBoolean();
    private final Thread thread;
    private final Consumer<Throwable> onError;
    private final long originNanos = System.nanoTime();
    private volatile Runnable afterRun = () -> {};
    private volatile Pace pace = hasRun -> Long.MAX_VALUE;
    private volatile @Nullable Vitals vitals;
    private volatile boolean isNudged;
    private volatile boolean isEnding;
    private volatile boolean isDropping;
    private volatile boolean hasEnded;
    private @Nullable Timer newTimer; // confined to the thread

    /** Decides how long an executor sleeps that has nothing to do, and may do something of its own before. */
    @FunctionalInterface
    public interface Pace {

        /**
         * Called on the executor after each turn.
         *
         * @param hasRun whether a timer or a task that is not quiet ran in this turn; then another follows at once
         * @return how long to sleep at most, in nanoseconds, if nothing comes
         */
        long afterTurn(boolean hasRun);
    }

    private SerialExecutor(ThreadFactory factory, Consumer<Throwable> onError) {
        this.onError = onError;
        this.thread = factory.newThread(this::run);
    }

    /**
     * Starts an executor.
     *
     * @param onError hears what a task throws; the executor goes on. Called on the executor
     */
    public static SerialExecutor start(ThreadFactory factory, Consumer<Throwable> onError) {
        SerialExecutor serialExecutor = new SerialExecutor(factory, onError);
        serialExecutor.thread.start();
        return serialExecutor;
    }

    /** Runs a task behind those that wait already. What comes after the end is dropped. */
    @Override
    public void execute(Runnable task) {
        offer(task);
    }

    /** Like {@link #execute}, but neither {@link Pace} nor {@link #afterRun} hears of the task. */
    public void executeQuietly(Runnable task) {
        offer(new QuietTask(task));
    }

    /** Like {@link #execute}, and says whether the executor took the task; one that it took will run. */
    public boolean offer(Runnable task) {
        if (isEnding && !isCurrent()) {
            return false;
        }
        tasks.add(task);
        if (hasEnded
                && tasks.remove(
                        task)) { // the executor looks once more after it has said so: one of the two sees the other
            return false;
        }
        wake();
        return true;
    }

    /** Runs a task once, not before the delay has passed. Dropped at the end. */
    public Timer schedule(long delayNanos, Runnable task) {
        Timer timer = new Timer(task, System.nanoTime() + delayNanos, 0);
        execute(() -> newTimer = timer);
        return timer;
    }

    /** Runs a task after the delay and then again and again, with that pause in between. Dropped at the end. */
    public Timer repeat(long delayNanos, long pauseNanos, Runnable task) {
        Timer timer = new Timer(task, System.nanoTime() + delayNanos, pauseNanos);
        execute(() -> newTimer = timer);
        return timer;
    }

    /** Sets what runs whenever the executor has done all there was to do, or so much that it should not wait any longer. */
    public void afterRun(Runnable task) {
        afterRun = task;
    }

    /** Has the executor ask that one how long to sleep, from now on. */
    public void pace(Pace asked) {
        pace = asked;
        execute(() -> {});
    }

    /** Reports the progress of its thread there from now on. */
    public void reportTo(Vitals progress) {
        vitals = progress;
    }

    /** Causes a turn, as an empty task would, but allocates nothing. */
    public void nudge() {
        isNudged = true;
        LockSupport.unpark(thread);
    }

    /** Whether the caller runs on this executor. */
    public boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    public Thread thread() {
        return thread;
    }

    /** Ends the executor: tasks that wait still run, timers do not. Returns at once. Idempotent. */
    public void end() {
        isEnding = true;
        LockSupport.unpark(thread);
    }

    /** Like {@link #end}, but drops the tasks that wait. */
    public void endNow() {
        isDropping = true;
        end();
    }

    /** Waits for the end until that time; returns whether it came. The executor itself does not wait. */
    public boolean awaitEnd(long untilNanos) {
        if (isCurrent()) {
            return true;
        }
        try {
            TimeUnit.NANOSECONDS.timedJoin(thread, untilNanos - System.nanoTime());
            return !thread.isAlive();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void wake() {
        if (isAsleep.get() && isAsleep.compareAndSet(true, false)) {
            LockSupport.unpark(thread);
        }
    }

    private void run() {
        boolean isOver = false;
        while (!isOver) {
            try {
                while (!isEnding) {
                    turn();
                }
                runTasks(Integer.MAX_VALUE);
                hasEnded = true;
                runTasks(Integer.MAX_VALUE);
                isOver = true;
            } catch (Throwable e) {
                report(e);
                LockSupport.parkNanos(this, FAILURE_PAUSE_NANOS);
            }
        }
        reportIdle();
    }

    private void turn() {
        boolean hasRun = isNudged;
        if (hasRun) {
            isNudged = false;
        }
        hasRun |= runTasks(RUN_MAX) | fireTimers();
        if (hasRun) {
            run(afterRun);
        }
        reportBusy();
        long restNanos = pace.afterTurn(hasRun);
        if (!hasRun) {
            reportIdle();
            sleep(restNanos);
        }
    }

    /** Returns whether a task ran that is not quiet. */
    private boolean runTasks(int most) {
        boolean hasRun = false;
        int count = 0;
        for (Runnable task = nextTask(); task != null; task = nextTask()) {
            run(task);
            hasRun |= !(task instanceof QuietTask);
            if (++count == most) {
                break;
            }
        }
        return hasRun;
    }

    private @Nullable Runnable nextTask() {
        if (newTimer != null) {
            timers.add(newTimer); // may have to grow; if that fails, the next turn tries again
            newTimer = null;
        }
        return tasks.poll();
    }

    private boolean fireTimers() {
        boolean hasFired = false;
        for (Timer timer = timers.peek(); timer != null && timer.isDue(); timer = timers.peek()) {
            timers.remove();
            if (!timer.isCancelled) {
                run(timer.task);
                hasFired = true;
                if (timer.pauseNanos > 0) {
                    timer.atNanos = System.nanoTime() + timer.pauseNanos;
                    timers.add(timer);
                }
            }
        }
        return hasFired;
    }

    private void sleep(long atMostNanos) {
        isAsleep.set(true);
        if (tasks.isEmpty() && !isEnding && !isNudged) {
            Timer next = timers.peek();
            long untilNext = next == null ? Long.MAX_VALUE : next.atNanos - System.nanoTime();
            long nanos = Math.min(untilNext, atMostNanos);
            if (nanos == Long.MAX_VALUE) {
                LockSupport.park(this);
            } else {
                LockSupport.parkNanos(this, nanos);
            }
        }
        isAsleep.set(false);
        Thread.interrupted(); // a task that leaves the flag set must not keep the executor awake
    }

    private void run(Runnable task) {
        if (isDropping) {
            return;
        }
        try {
            reportBusy();
            task.run();
        } catch (Throwable e) {
            report(e);
        }
    }

    private void report(Throwable failure) {
        try {
            onError.accept(failure);
        } catch (Throwable e) {
            Vitals watched = vitals;
            if (watched != null) {
                watched.failed(e);
            }
        }
    }

    private void reportBusy() {
        Vitals watched = vitals;
        if (watched != null) {
            watched.busy();
        }
    }

    private void reportIdle() {
        Vitals watched = vitals;
        if (watched != null) {
            watched.idle();
        }
    }

    private record QuietTask(Runnable task) implements Runnable {
        @Override
        public void run() {
            task.run();
        }
    }

    /** A task for later. Thread-safe. */
    public final class Timer {

        private final Runnable task;
        private final long pauseNanos;
        private long atNanos;
        private volatile boolean isCancelled;

        private Timer(Runnable task, long atNanos, long pauseNanos) {
            this.task = task;
            this.atNanos = atNanos;
            this.pauseNanos = pauseNanos;
        }

        /** It will not run any more, unless it runs just now. */
        public void cancel() {
            isCancelled = true;
            execute(() -> timers.remove(this));
        }

        private boolean isDue() {
            return atNanos - System.nanoTime() <= 0;
        }

        /** Comparable among timers, unlike a bare {@code nanoTime}, which may overflow. */
        private long rank() {
            return atNanos - originNanos;
        }
    }
}
