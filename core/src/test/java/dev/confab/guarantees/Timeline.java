package dev.confab.guarantees;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.model.Outcome;
import dev.confab.model.Token;
import dev.confab.testing.Sleep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/** Writes random changes, one at a time, and knows what each way must read after each. Thread-safe. */
final class Timeline {

    /** The number of the first change, which writes all ways. */
    static final long FIRST = 1;

    /** Shorter than the slow decoders take for a change. */
    private static final Duration BACKGROUND_PAUSE = Duration.ofMillis(5);

    private final Confab writer;
    private final Random random;
    private final Lock writing = new ReentrantLock(true); // fair, or the background writer would starve the others
    private final Map<String, NavigableSet<Long>> numbersByWay = new ConcurrentHashMap<>();
    private final NavigableMap<Long, Long> numbersByRevision = new ConcurrentSkipListMap<>();
    private long lastNumber; // guarded by writing
    private long markedNumber; // guarded by writing

    /** A change that the cluster has acknowledged. */
    record Written(long number, Token token) {}

    Timeline(Confab writer, long seed) {
        this.writer = writer;
        this.random = new Random(seed);
    }

    /** The voter that writes, which is never the node under test. */
    Confab writer() {
        return writer;
    }

    /** Commits that many random changes, and returns the last one. */
    Written write(int count) {
        Written last = withNextChange(
                change -> new Written(change.number(), commit(change, writer).token()));
        return count == 1 ? last : write(count - 1);
    }

    void writeAllWays() {
        withNextChange(true, change -> commit(change, writer));
    }

    /** Gives a random change to the action, which must commit it. No other change is written meanwhile. */
    <T> T withNextChange(Function<Change, T> action) {
        return withNextChange(false, action);
    }

    private <T> T withNextChange(boolean hasAllWays, Function<Change, T> action) {
        writing.lock();
        try {
            double share = hasAllWays || lastNumber < FIRST ? 1 : random.nextDouble(0.1, 0.6);
            List<Way> ways =
                    Ways.ALL.stream().filter(way -> random.nextDouble() < share).toList();
            Change change = plan(ways, true);
            markedNumber = change.number();
            return action.apply(change);
        } finally {
            writing.unlock();
        }
    }

    Outcome.Committed commit(Change change, Confab node) {
        Outcome outcome = change.transaction(node).commit().join();
        assertThat(outcome).isInstanceOf(Outcome.Committed.class);
        numbersByRevision.put(outcome.revision(), change.number());
        return (Outcome.Committed) outcome;
    }

    /** Returns a change for a rollout. Write nothing else until it is {@linkplain #withdraw withdrawn}. */
    Change planCandidates(List<Way> ways) {
        writing.lock();
        try {
            return plan(ways, false);
        } finally {
            writing.unlock();
        }
    }

    /** From now on it is a fault to read those candidates. */
    void withdraw(Change candidates) {
        candidates.ways().forEach(way -> numbersOf(way).remove(candidates.number()));
    }

    private Change plan(List<Way> ways, boolean mayMove) {
        long number = ++lastNumber;
        List<Edit> edits = new ArrayList<>(
                List.of(Edit.put(Change.markKey(number), "true"), Edit.remove(Change.markKey(markedNumber))));
        for (Way way : ways) {
            boolean moves = mayMove && way.shape().isLayered() && random.nextInt(3) == 0;
            way.shape()
                    .edits(way.key(), number, random)
                    .forEach(edit -> edits.addAll(moves ? edit.movedToParent() : List.of(edit)));
        }
        ways.forEach(way -> numbersOf(way).add(number));
        return new Change(number, ways, edits);
    }

    /** Runs the action while another thread keeps writing, for longer than any wait of the action may take. */
    void whileWriting(Runnable action) {
        AtomicBoolean isDone = new AtomicBoolean();
        long endNanos = System.nanoTime() + PATIENCE.multipliedBy(4).toNanos();
        Runnable loop = () -> {
            while (!isDone.get() && System.nanoTime() - endNanos < 0) {
                write(1);
                Sleep.atLeast(BACKGROUND_PAUSE);
            }
        };
        CompletableFuture<Void> background = CompletableFuture.runAsync(loop, Threads.ONE_PER_TASK);
        try {
            action.run();
        } finally {
            isDone.set(true);
            background.join();
        }
    }

    /** The number of the newest acknowledged change up to that revision, or 0. */
    long numberAt(long revision) {
        Map.Entry<Long, Long> entry = numbersByRevision.floorEntry(revision);
        return entry == null ? 0 : entry.getValue();
    }

    /** What that way reads right after the change with that number, or 0. */
    long valueAfter(long number, Way way) {
        return Objects.requireNonNullElse(numbersOf(way).floor(number), 0L);
    }

    private NavigableSet<Long> numbersOf(Way way) {
        return numbersByWay.computeIfAbsent(way.name(), any -> new ConcurrentSkipListSet<>());
    }
}
