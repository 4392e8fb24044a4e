package dev.confab.internal.settings;

import dev.confab.gossip.wire.Epoch;
import dev.confab.internal.settings.PendingRun.Status;
import dev.confab.internal.state.State;
import dev.confab.model.ClosedException;
import dev.confab.model.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Knows up to which revision the settings of a node are shown. Maps show a step of the node loop at once, but most settings only after a
 * {@linkplain PendingRun run} on another thread. So whoever tells the application of a revision waits here first. The barrier itself blocks no thread.
 *
 * <p>Thread-safe. Futures complete without the lock, on the thread that ends the last run, and fail with a {@link ClosedException} after
 * {@link #close}.
 */
@SuppressWarnings("JdkObsolete") // an array deque that fails to grow is corrupt
public final class SettingBarrier {

    /** Longer than any wait on a healthy node: two runs of a setting, each until it is found late. */
    public static final Duration WAIT_MAX = Duration.ofSeconds(30);

    static final CompletableFuture<Void> SHOWN = CompletableFuture.completedFuture(null);

    private final Supplier<State> readable;

    /** The runs that have not ended, oldest first. Only a binding's last one may not have begun. Its keys are read without the lock. */
    private final Map<Binding<?>, List<PendingRun>> pending = new ConcurrentHashMap<>();

    /** The runs of all bindings in the order of their steps, from the oldest one that is awaited. */
    private final Deque<PendingRun> inOrder = new LinkedList<>();

    /** The state after the last step whose runs are all known here. */
    private volatile State stepped;

    /** Stands for the end of the present step, for those who ask during it. */
    private @Nullable PendingRun stepEnd;

    private boolean isClosed;

    /** @param readable what maps show now; takes no lock */
    SettingBarrier(Supplier<State> readable) {
        this.readable = readable;
        this.stepped = readable.get();
    }

    /** As {@link #whenShown(long)}, for all that can be read now. */
    public CompletableFuture<Void> whenShown() {
        return isAt(readable.get()) && pending.isEmpty() ? SHOWN : whenShown(Long.MAX_VALUE);
    }

    /** Returns a future that completes when each setting shows that revision, or is late. Maps must show the revision already. */
    @SuppressWarnings("ReferenceEquality")
    public synchronized CompletableFuture<Void> whenShown(long revision) {
        State now = readable.get();
        if (now != stepped && revision >= now.revision()) {
            if (isClosed) { // commits are still applied for a moment
                return CompletableFuture.failedFuture(closed());
            }
            if (stepEnd == null) {
                stepEnd = PendingRun.marker();
            }
            return stepEnd.whenReleasedInOrder();
        }
        for (Iterator<PendingRun> runs = inOrder.descendingIterator(); runs.hasNext(); ) {
            PendingRun run = runs.next();
            if (run.from() <= revision) {
                return isClosed ? CompletableFuture.failedFuture(closed()) : run.whenReleasedInOrder();
            }
        }
        return SHOWN;
    }

    /**
     * Returns what a write waits for: the settings that its revision has changed, even if they are late, and those that read its keys and
     * are not. Cancel the future if nobody waits any more.
     *
     * @param readers the bindings that read its keys
     * @param mayHaveChanged says whether it is among the revisions of a run that has several
     */
    synchronized CompletableFuture<Void> whenWritten(
            Outcome outcome, Set<Binding<?>> readers, Predicate<Binding<?>> mayHaveChanged) {
        long revision = outcome.revision();
        List<CompletableFuture<Void>> waits = new ArrayList<>();
        pending.forEach((binding, runs) -> runs.forEach(run -> {
            if (outcome instanceof Outcome.Committed
                    && run.includes(revision)
                    && (run.isOfOneRevision() || mayHaveChanged.test(binding))) {
                waits.add(run.whenEnded());
            } else if (run.isAwaited() && run.from() <= revision && readers.contains(binding)) {
                waits.add(run.whenReleased());
            }
        }));
        return allOf(waits);
    }

    /** Returns a future that completes when that binding shows all changes so far, even if it is late. */
    synchronized CompletableFuture<Void> whenRunsEnded(Binding<?> binding) {
        return allOf(runsOf(binding).map(PendingRun::whenEnded).toList());
    }

    private CompletableFuture<Void> allOf(List<CompletableFuture<Void>> waits) {
        if (waits.isEmpty()) {
            return SHOWN;
        } else if (isClosed) {
            return CompletableFuture.failedFuture(closed());
        }
        CompletableFuture<Void> all = CompletableFuture.allOf(waits.toArray(CompletableFuture<?>[]::new));
        var unused = all.whenComplete((done, failure) -> waits.forEach(wait -> wait.cancel(false)));
        return all;
    }

    /** The newest revision that each setting shows, unless it is late. */
    public synchronized long shownRevision() {
        long shown = stepped.revision();
        for (PendingRun run : inOrder) {
            shown = run.isAwaited() ? Math.min(shown, run.from() - 1) : shown;
        }
        return shown;
    }

    /** The epoch of the revisions that {@link #shownBy} returns from now on. */
    synchronized Epoch epoch() {
        return stepped.head().epoch();
    }

    long readableRevision() {
        return readable.get().revision();
    }

    /** The bindings that do not show that revision yet, late ones too. */
    synchronized List<Binding<?>> behind(long revision) {
        return pending.keySet().stream()
                .filter(binding -> runsOf(binding).anyMatch(run -> run.from() <= revision))
                .toList();
    }

    /** The newest revision that this binding is known to show. */
    synchronized long shownBy(Binding<?> binding) {
        long shown = stepped.revision();
        for (PendingRun run : pending.getOrDefault(binding, List.of())) {
            shown = Math.min(shown, run.from() - 1);
        }
        return shown;
    }

    private Stream<PendingRun> runsOf(Binding<?> binding) {
        return pending.getOrDefault(binding, List.of()).stream();
    }

    synchronized boolean isAnyLagging() {
        return !pending.isEmpty() || !inOrder.isEmpty();
    }

    /** Whether the last step ended with that state. */
    @SuppressWarnings("ReferenceEquality")
    boolean isAt(State state) {
        return stepped == state;
    }

    /** That binding shows those revisions only after a run that has yet to begin; ask for it afterwards. On the node loop. */
    synchronized void expectRun(Binding<?> binding, long from, long to, long nowNanos) {
        List<PendingRun> runs = new ArrayList<>(pending.getOrDefault(binding, List.of()));
        PendingRun last = runs.isEmpty() ? null : runs.get(runs.size() - 1);
        if (last == null || last.hasBegun()) {
            last = new PendingRun(
                    from, to, last != null && last.isOvertaken() ? Status.SKIPPED : Status.AWAITED, nowNanos);
            runs.add(last);
            pending.put(binding, runs);
        }
        last.extend(from, to);
        last.queueOnce(inOrder); // also if an Error cut the last call short
    }

    /** All runs for that state are expected. On the node loop. */
    void onStepEnd(State state) {
        synchronized (this) {
            if (stepEnd != null) {
                inOrder.add(stepEnd);
                stepEnd = null;
            }
            stepped = state;
        }
        advance();
    }

    /** Call it before the run reads any value. */
    void onRunBegin(Binding<?> binding) {
        if (pending.containsKey(binding)) {
            synchronized (this) {
                runsOf(binding).forEach(PendingRun::begin);
            }
        }
    }

    void onRunEnd(Binding<?> binding) {
        if (!pending.containsKey(binding)) {
            return;
        }
        List<PendingRun> begun;
        synchronized (this) {
            begun = runsOf(binding).filter(PendingRun::hasBegun).toList();
        }
        release(binding, begun, Status.ENDED);
    }

    /** The runs that have not ended, by binding. */
    synchronized Map<Binding<?>, List<PendingRun>> pending() {
        Map<Binding<?>, List<PendingRun>> copy = new LinkedHashMap<>();
        pending.forEach((binding, runs) -> copy.put(binding, List.copyOf(runs)));
        return copy;
    }

    /** Stops waiting for those runs of that binding. They are removed last, so that a repeat mends what an {@code Error} cut short. */
    void release(Binding<?> binding, List<PendingRun> runs, Status status) {
        synchronized (this) {
            runs.forEach(run -> run.release(status));
        }
        advance(); // listeners first, or they would queue for a processor behind the writer
        runs.forEach(PendingRun::notifyWaiters);
        synchronized (this) {
            pending.computeIfPresent(binding, (same, all) -> {
                all.removeIf(run -> status == Status.ENDED && runs.contains(run));
                return all.isEmpty() ? null : all;
            });
        }
    }

    private void advance() {
        for (PendingRun run = nextReleased(null); run != null; run = nextReleased(run)) {
            run.notifyWaitersInOrder();
        }
    }

    /** A run stays first until its waiters are notified, so that the next call does what an {@code Error} cut short. */
    @SuppressWarnings("ReferenceEquality")
    private synchronized @Nullable PendingRun nextReleased(@Nullable PendingRun notified) {
        if (notified != null && inOrder.peek() == notified) {
            inOrder.remove();
        }
        PendingRun first = inOrder.peek();
        return first == null || first.isAwaited() ? null : first;
    }

    /** Fails all waits: nobody would find a setting late any more. */
    void close() {
        List<PendingRun> open = new ArrayList<>();
        synchronized (this) {
            isClosed = true;
            open.addAll(inOrder);
            pending.values().forEach(open::addAll);
            if (stepEnd != null) {
                open.add(stepEnd);
            }
        }
        open.forEach(run -> run.failWaiters(closed()));
    }

    private static ClosedException closed() {
        return new ClosedException("this node is closed; start another");
    }
}
