package dev.confab.internal.write;

import dev.confab.internal.concurrent.Failures;
import dev.confab.internal.concurrent.SerialExecutor;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.state.Command;
import dev.confab.internal.supervision.Vitals;
import dev.confab.model.ClosedException;
import dev.confab.model.IndeterminateWriteException;
import dev.confab.model.LimitExceededException;
import dev.confab.model.NoQuorumException;
import dev.confab.model.Outcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
    private final Vitals vitals;
    private final Map<KeyLock, CompletableFuture<Outcome>> holders = new HashMap<>();
    private final Set<Waiting> waiting = new LinkedHashSet<>();
    private KeyLock held = new KeyLock(); // the union of the holders' locks
    private long waitingChars;
    private long answeredNanos; // when the leader last decided a write of this node
    private @Nullable Waiting busy; // the first, while it starts or refreshes the view
    private boolean isClosed;

    /** Starts a write that has that much time left. */
    interface Start {
        CompletableFuture<Outcome> within(Duration left);
    }

    private final class Waiting {

        private final CompletableFuture<Outcome> result;
        private final long sinceNanos = clock.nanos();
        private final Command command;
        private final Duration deadline;
        private final Start start;
        private final long chars;
        private SerialExecutor.@Nullable Timer timer;

        private Waiting(Command command, Duration deadline, Start start, CompletableFuture<Outcome> result) {
            this.result = result;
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
        this.vitals = threads.supervisor().watch("the queue of writes");
        threads.supervisor().addRepair(this::repair);
    }

    CompletableFuture<Outcome> submit(Command command, Duration deadline, Start start) {
        boolean needsView = needsView(command);
        KeyLock lock = lockOf.apply(command);
        CompletableFuture<Outcome> result = new CompletableFuture<>();
        threads.watchdog().watch(result, deadline, why -> giveUp(result, why));
        try {
            synchronized (this) {
                if (isClosed) {
                    result.completeExceptionally(new ClosedException("this node is closed; start another"));
                    return result;
                } else if (!waiting.isEmpty() || needsView || !tryLock(lock, result)) {
                    enqueue(new Waiting(command, deadline, start, result));
                    return result;
                }
            }
            start(start, deadline, lock, result);
            return result;
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
            throw e;
        } catch (Error e) {
            vitals.failed(e);
            throw e;
        }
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

    private boolean tryLock(KeyLock lock, CompletableFuture<Outcome> holder) {
        if (!held.tryAdd(lock)) {
            return false;
        }
        if (!lock.isEmpty()) {
            holders.put(lock, holder);
        }
        return true;
    }

    /** The write is overdue on a sick node. It may have been dropped with its lock or its place in the queue. */
    @SuppressWarnings({"ReferenceEquality", "UndefinedEquals"}) // a write is known by its future
    private synchronized RuntimeException giveUp(CompletableFuture<Outcome> result, String why) {
        Optional<Waiting> queued =
                waiting.stream().filter(each -> each.result == result).findFirst();
        boolean isUnsent = queued.isPresent() && queued.get() != busy;
        queued.ifPresent(this::remove);
        if (holders.values().remove(result) || queued.isPresent()) {
            repair();
        }
        return isUnsent ? notWritten(why) : Writer.overdue(why);
    }

    private synchronized void repair() {
        holders.values().removeIf(CompletableFuture::isDone); // an Error failed them, and kept them from unlocking
        KeyLock all = new KeyLock();
        holders.keySet().forEach(all::add);
        held = all;
        if (!waiting.isEmpty()) {
            advanceLater();
        }
    }

    private void enqueue(Waiting write) {
        LimitExceededException excess = PendingCommands.excess(waiting.size() + 1L, waitingChars + write.chars);
        if (excess != null) {
            write.result.completeExceptionally(excess);
            return;
        }
        waiting.add(write);
        waitingChars += write.chars;
        write.timer = threads.later(write.deadline, () -> expire(write));
        if (waiting.size() == 1) {
            advanceLater();
        }
    }

    private void start(Start start, Duration left, KeyLock lock, CompletableFuture<Outcome> result) {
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
        vitals.whenComplete(started, (outcome, failure) -> {
            release(lock, !(failure instanceof NoQuorumException || failure instanceof IndeterminateWriteException));
            complete(result, outcome, failure);
        });
    }

    private synchronized void release(KeyLock lock, boolean isAnswered) {
        if (!lock.isEmpty() && holders.remove(lock) != null) {
            held.remove(lock);
        }
        answeredNanos = isAnswered ? clock.nanos() : answeredNanos;
        if (!waiting.isEmpty()) {
            advanceLater();
        }
    }

    /** Until that step is over the writes wait for this node, not for the leader. */
    private void advanceLater() {
        clock.pause();
        try {
            threads.checks().execute(() -> {
                try {
                    advance();
                } finally {
                    clock.resume();
                }
            });
        } catch (Error e) {
            clock.resume();
            vitals.failed(e);
        }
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
            left = first.left();
            if (lock != null && !tryLock(lock, first.result)) {
                return;
            }
            busy = first;
        }
        if (lock == null) {
            vitals.whenComplete(view.refresh(left), (nothing, failure) -> onRefreshed(first, failure));
            return;
        }
        try {
            start(first.start, left, lock, first.result);
        } catch (RuntimeException | Error e) {
            first.result.completeExceptionally(e);
            if (e instanceof Error) {
                vitals.failed(e);
            }
        } finally {
            goOn(first, true);
        }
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
        busy = busy == first ? null : busy;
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
        busy = busy == write ? null : busy;
        waitingChars -= waiting.remove(write) ? write.chars : 0;
        if (write.timer != null) {
            write.timer.cancel();
        }
    }

    private static NoQuorumException notWritten(String why) {
        return new NoQuorumException("nothing was written: " + why + "; try again", null);
    }

    /** Without the wrapper that a dependent future would put around the failure. */
    static void complete(CompletableFuture<Outcome> result, @Nullable Outcome outcome, @Nullable Throwable failure) {
        if (failure == null) {
            result.complete(Objects.requireNonNull(outcome));
        } else {
            result.completeExceptionally(failure);
        }
    }
}
