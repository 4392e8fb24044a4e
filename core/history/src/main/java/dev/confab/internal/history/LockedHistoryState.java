package dev.confab.internal.history;

import dev.confab.internal.text.Shortage;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The lock over what is known, and the steps that wait to be taken in: the node loop puts them into a queue, no more, and whoever
 * looks at what is known takes them in before. Thread-safe; blocks as long as another looks, which reads and writes no file,
 * except after a change was cut short: then the state is reopened and that change repeated, so each must be idempotent.
 */
final class LockedHistoryState {

    private final HistoryState historyState;
    private final Queue<ReplicaStep> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waitingCount = new AtomicInteger();
    private @Nullable Consumer<HistoryState> unfinished;

    LockedHistoryState(HistoryState historyState) {
        this.historyState = historyState;
    }

    /** Lets a step wait, and returns how many do. */
    int add(ReplicaStep step) {
        waiting.add(step);
        return waitingCount.incrementAndGet();
    }

    /** How many steps wait. */
    int waiting() {
        return waitingCount.get();
    }

    /** Forgets what waits but for that step. */
    synchronized void waitOnlyFor(ReplicaStep step) {
        waiting.clear();
        waitingCount.set(0);
        add(step);
    }

    /** Takes in what waits. */
    synchronized void takeIn() {
        finish();
        while (!waiting.isEmpty()) {
            ReplicaStep step = waiting.element();
            Consumer<HistoryState> take = state -> state.take(step);
            waiting.remove();
            waitingCount.decrementAndGet();
            attempt(take, false);
        }
    }

    /** Hands over what is known, with all that was applied by now, for as long as the call takes: it must not block. */
    synchronized <T> T look(Function<HistoryState, T> what) {
        takeIn();
        return what.apply(historyState);
    }

    /** As {@link #look}, without what waits. */
    synchronized <T> T lookBack(Function<HistoryState, T> what) {
        finish();
        return what.apply(historyState);
    }

    /** Changes what is known, without what waits. */
    synchronized void change(Consumer<HistoryState> how) {
        finish();
        attempt(how, false);
    }

    private void finish() {
        if (unfinished != null) {
            attempt(unfinished, true);
        }
    }

    /** A change that fails because of a bug is dropped: it would fail again, and with it every read. */
    private void attempt(Consumer<HistoryState> how, boolean isRepeated) {
        unfinished = how;
        try {
            if (isRepeated) {
                historyState.reopen();
            }
            how.accept(historyState);
            unfinished = null;
        } catch (RuntimeException | Error e) {
            unfinished = (e instanceof Error && !isRepeated) || Shortage.of(e) != null ? how : null;
            throw e;
        }
    }
}
