package dev.confab.internal.write;

import dev.confab.internal.concurrent.Failures;
import dev.confab.internal.concurrent.SerialExecutor;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.state.Command;
import dev.confab.model.ClosedException;
import dev.confab.model.IndeterminateWriteException;
import dev.confab.model.LimitExceededException;
import dev.confab.model.NoQuorumException;
import dev.confab.model.Outcome;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts a node's writes in the order in which they were made. Nearly all start at once, in their caller's thread. A write waits while
 * the node has no {@link RecentView}, or while an earlier one has a {@link KeyLock} on its keys; all later ones wait behind it, and start on
 * the thread for checks. Deadlines and limits count as in {@link CommandSender}. Thread-safe.
 */
final class WriteQueue {

    /** How soon a write is checked again whose deadline could not end yet. */
    private static final Duration RECHECK_MIN = Duration.ofMillis(20);

    private final RecentView view;
    private final Function<Command, KeyLock> lockOf;
    private final NodeThreads threads;
    private final PausableClock clock; // does not count the time in which earlier writes are checked and encrypted
    private final KeyLock held = new KeyLock();
    private final Set<Waiting> waiting = new LinkedHashSet<>();
    private long waitingChars;
    private long answeredNanos; // when the leader last decided a write of this node
    private @Nullable Waiting busy; // the first, while it starts or refreshes the view
    private boolean isClosed;

    /** Starts a write that has that much time left. */
    interface Start {
        CompletableFuture<Outcome> within(Duration left);
    }

    private final class Waiting {

        private final CompletableFuture<Outcome> result = new CompletableFuture<>();
        private final long sinceNanos = clock.nanos();
        private final Command command;
        private final Duration deadline;
        private final Start start;
        private final long chars;
        private SerialExecutor.@Nullable Timer timer;

        private Waiting(Command command, Duration deadline, Start start) {
            this.command = command;
            this.deadline = deadline;
            this.start = start;
            this.chars = Edits.chars(command);
        }

        private Duration left() {
            long now = clock.nanos();
            return Duration.ofNanos(Math.max(0, deadline.toNanos() - Math.min(now - sinceNanos, now - answeredNanos)));
        }
    }

    WriteQueue(RecentView view, Function<Command, KeyLock> lockOf, NodeThreads threads, LongSupplier nanoTime) {
        this.view = view;
        this.lockOf = lockOf;
        this.threads = threads;
        this.clock = new PausableClock(nanoTime);
        this.answeredNanos = clock.nanos();
    }

    CompletableFuture<Outcome> submit(Command command, Duration deadline, Start start) {
        boolean needsView = needsView(command);
        KeyLock lock = lockOf.apply(command);
        synchronized (this) {
            if (isClosed) {
                return CompletableFuture.failedFuture(new ClosedException("this node is closed; start another"));
            } else if (!waiting.isEmpty() || needsView || !held.tryAdd(lock)) {
                return enqueue(new Waiting(command, deadline, start));
            }
        }
        return start(start, deadline, lock);
    }

    /** Fails what waits, and takes no more. */
    void close() {
        List<Waiting> left;
        synchronized (this) {
            isClosed = true;
            left = waiting.stream().filter(each -> each != busy).toList();
            left.forEach(this::remove);
        }
        left.forEach(each -> each.result.completeExceptionally(notWritten("this node was closed")));
    }

    private boolean needsView(Command command) {
        return !view.isRecent() && Edits.namespaces(command).findAny().isPresent();
    }

    private CompletableFuture<Outcome> enqueue(Waiting write) {
        LimitExceededException excess = PendingCommands.excess(waiting.size() + 1L, waitingChars + write.chars);
        if (excess != null) {
            return CompletableFuture.failedFuture(excess);
        }
        waiting.add(write);
        waitingChars += write.chars;
        write.timer = threads.later(write.deadline, () -> expire(write));
        if (waiting.size() == 1) {
            advanceLater();
        }
        return write.result;
    }

    private CompletableFuture<Outcome> start(Start start, Duration left, KeyLock lock) {
        CompletableFuture<Outcome> started;
        clock.pause();
        try {
            started = start.within(left);
        } catch (RuntimeException | Error e) {
            release(lock, false);
            throw e;
        } finally {
            clock.resume();
        }
        CompletableFuture<Outcome> result = new CompletableFuture<>();
        var unused = started.whenComplete((outcome, failure) -> {
            release(lock, !(failure instanceof NoQuorumException || failure instanceof IndeterminateWriteException));
            complete(result, outcome, failure);
        });
        return result;
    }

    private synchronized void release(KeyLock lock, boolean isAnswered) {
        held.remove(lock);
        answeredNanos = isAnswered ? clock.nanos() : answeredNanos;
        if (!waiting.isEmpty()) {
            advanceLater();
        }
    }

    /** Until that step is over the writes wait for this node, not for the leader. */
    private void advanceLater() {
        clock.pause();
        threads.checks().execute(() -> {
            try {
                advance();
            } finally {
                clock.resume();
            }
        });
    }

    /** Takes one step for the first write. */
    private void advance() {
        Waiting first;
        Duration left;
        KeyLock lock;
        synchronized (this) {
            if (waiting.isEmpty() || busy != null) {
                return;
            }
            first = waiting.iterator().next();
            lock = needsView(first.command) ? null : lockOf.apply(first.command);
            if (lock != null && !held.tryAdd(lock)) {
                return;
            }
            busy = first;
            left = first.left();
        }
        if (lock == null) {
            var unused = view.refresh(left).whenComplete((nothing, failure) -> onRefreshed(first, failure));
            return;
        }
        try {
            var unused = start(first.start, left, lock)
                    .whenComplete((outcome, failure) -> complete(first.result, outcome, failure));
        } catch (RuntimeException | Error e) {
            first.result.completeExceptionally(e);
        }
        goOn(first, true);
    }

    private void onRefreshed(Waiting first, @Nullable Throwable failure) {
        Throwable why;
        synchronized (this) {
            answeredNanos = failure == null ? clock.nanos() : answeredNanos;
            why = failure == null ? null : Failures.unwrap(failure);
            why = why instanceof ClosedException || isClosed ? notWritten("this node was closed") : why;
            goOn(first, why != null);
        }
        if (why != null) {
            first.result.completeExceptionally(why);
        }
    }

    private synchronized void goOn(Waiting first, boolean isDone) {
        busy = null;
        if (isDone) {
            remove(first);
        }
        advanceLater();
    }

    private void expire(Waiting write) {
        synchronized (this) {
            if (!waiting.contains(write)) {
                return;
            } else if (write == busy || !write.left().isZero()) {
                write.timer = threads.later(RECHECK_MIN.plus(write.left()), () -> expire(write));
                return;
            }
            remove(write);
        }
        write.result.completeExceptionally(notWritten("no leader answered within the deadline"));
        advanceLater();
    }

    private void remove(Waiting write) {
        waiting.remove(write);
        waitingChars -= write.chars;
        if (write.timer != null) {
            write.timer.cancel();
        }
    }

    private static NoQuorumException notWritten(String why) {
        return new NoQuorumException("nothing was written: " + why + "; try again", null);
    }

    /** Without the wrapper that a dependent future would put around the failure. */
    private static void complete(
            CompletableFuture<Outcome> result, @Nullable Outcome outcome, @Nullable Throwable failure) {
        if (failure == null) {
            result.complete(Objects.requireNonNull(outcome));
        } else {
            result.completeExceptionally(failure);
        }
    }
}
