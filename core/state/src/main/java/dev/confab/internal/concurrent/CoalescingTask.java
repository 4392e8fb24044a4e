package dev.confab.internal.concurrent;

import dev.confab.internal.text.Shortage;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Has one step run whenever there is something to do, one run at a time, on whatever thread. However often it is asked for
 * while the step runs, one more run follows. A run that an executor rejects or that runs out of memory gets a {@link Retry}. Thread-safe.
 */
public final class CoalescingTask {

    private final Executor executor;
    private final @Nullable Executor own;
    private final Runnable step;
    private final Consumer<Throwable> onFailure;
    private final AtomicInteger asked = new AtomicInteger();
    private final Queue<CompletableFuture<Void>> waiting = new ConcurrentLinkedQueue<>();
    private final Retry retry;
    private volatile boolean isClosed;
    private boolean isRejected; // confined to the turns

    /**
     * @param own where the step runs if not on the executor, from which it is called then: it might block
     * @param step what is to be done; must look for itself at what is new
     * @param onFailure hears what the step throws unless it is retried, and the first of an executor's rejections
     */
    public CoalescingTask(Executor executor, @Nullable Executor own, Runnable step, Consumer<Throwable> onFailure) {
        this.executor = executor;
        this.own = own;
        this.step = step;
        this.onFailure = onFailure;
        this.retry = new Retry(executor, this::ask);
    }

    /** Has a run begin after this call, on the executor. */
    public void ask() {
        if (asked.getAndIncrement() == 0) {
            dispatch();
        }
    }

    /**
     * Like {@link #runHere()}, and returns a future that completes after the first run that began after this call. Cancel it where nobody
     * waits any more: a step that hangs must not keep all who ever waited.
     */
    public CompletableFuture<Void> afterNextHere() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        waiting.add(done);
        done.whenComplete((nothing, failure) -> waiting.remove(done));
        runHere();
        return done;
    }

    /** Runs the step in this thread, unless it runs elsewhere or is about to: then one more run follows there. */
    public void runHere() {
        if (asked.getAndIncrement() == 0) {
            run(step, true);
        }
    }

    /**
     * As {@link #runHere()}, but runs {@code part} instead of the step. That answers only this request: the step follows for all
     * others.
     */
    public void runHere(Runnable part) {
        if (asked.getAndIncrement() == 0) {
            run(part, false);
        }
    }

    /** Whether it runs, or is about to. */
    public boolean isBusy() {
        return asked.get() > 0 || isRetrying();
    }

    /** Whether a run was rejected or cut short, and none has ended since. */
    public boolean isRetrying() {
        return retry.cause != null;
    }

    /** Ends the retries at the executor's next rejection. */
    public void close() {
        isClosed = true;
    }

    private void dispatch() {
        try {
            Turn turn = new Turn();
            Executor last = own;
            execute(executor, last == null ? turn : () -> execute(last, turn, turn), turn);
        } catch (Error e) {
            postpone(e);
        }
    }

    private void execute(Executor to, Runnable task, Turn turn) {
        try {
            to.execute(task);
        } catch (Throwable e) { // also the Error of an executor that gets no thread, but may have the task in its queue
            if (turn.take()) {
                onRejected(to, e);
            }
        }
    }

    private void onRejected(Executor by, Throwable cause) {
        boolean isFirst = !isRejected;
        isRejected = true;
        postpone(cause);
        try {
            if (isFirst && Shortage.of(cause) != Shortage.HEAP) { // the status names that
                onFailure.accept(cause);
            }
            if (isClosed || (by instanceof ExecutorService service && service.isShutdown())) {
                retry.end();
            }
        } catch (RuntimeException | Error e) {
            // The retries go on. The managed executors of Jakarta EE throw from isShutdown().
        }
    }

    /** Leaves all requests to the retry, or to the next request. */
    private void postpone(Throwable cause) {
        retry.failed(cause);
        asked.set(0);
    }

    private void run(Runnable part, boolean isWhole) {
        int requests = isWhole ? asked.get() : 1;
        try {
            List<CompletableFuture<Void>> due = isWhole && !waiting.isEmpty() ? List.copyOf(waiting) : List.of();
            attempt(part);
            due.forEach(one -> one.complete(null));
        } catch (Throwable e) {
            postpone(e);
            return;
        }
        if (isWhole) {
            isRejected = false;
            retry.end();
        }
        if (asked.addAndGet(-requests) > 0) {
            dispatch();
        }
    }

    private void attempt(Runnable part) {
        Retry outer = Retry.CURRENT.get();
        try {
            Retry.CURRENT.set(retry);
            part.run();
        } catch (Throwable e) { // whatever it throws, there is a next time
            if (retry.covers(e)) {
                throw e;
            }
            onFailure.accept(e);
        } finally {
            Retry.CURRENT.set(outer);
        }
    }

    /** One run that an executor was given; it runs once, and not at all after the executor said that it does not take it. */
    private final class Turn implements Runnable {

        private final AtomicInteger takers = new AtomicInteger(); // links no VarHandle, which would need memory

        boolean take() {
            return takers.getAndIncrement() == 0;
        }

        @Override
        public void run() {
            if (take()) {
                CoalescingTask.this.run(step, true);
            }
        }
    }
}
