package dev.confab.internal.gossip;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * How old this node's view is at most: all that was acknowledged to anybody longer ago than that, in the view's epoch, is in it.
 *
 * <p>Somebody who knows says "as of that time, a view at this head has everything": the leader on its own node, and each peer in
 * its answers, where the time is that at which this node <em>asked</em>, less the age that the peer states for its own view. The
 * answer was made after the question, so the way there and back is covered, however long it took, and no clocks are compared.
 * What is said counts as soon as this node's view has come to that head. Words that nobody asked for say nothing of time.
 *
 * <p>Confirmations come with times of the monotonic clock, and the age adds what the {@link AgeClock} has jumped since the question. So a
 * process that stood still, or whose machine slept, comes back with an old view. Clocks of different machines may run differently fast;
 * ages are counted too high by 1 in 1,024, which is twice what a clock is slewed by.
 *
 * <p>Confined to the node loop, but for the methods that say otherwise.
 */
public final class ViewAge {

    /** How many words wait for the view to come so far; what else is said is not needed, for the nearest are reached first. */
    static final int WORDS_MAX = 16;

    private static final int CLOCK_ERROR_SHIFT = 10;
    private static final long MILLI = 1_000_000L;

    private final AgeClock clock;
    private final List<Word> waiting = new ArrayList<>();
    private volatile @Nullable Word confirmed;
    private volatile OwnWord own = epoch -> OptionalLong.empty();

    /** What a node knows by itself of the age of its view, as the one that leads does. */
    @FunctionalInterface
    public interface OwnWord {

        /** As of when the present view, if it is of that epoch, has everything; absent where the node does not know. Thread-safe. */
        OptionalLong asOfNanos(Epoch epoch);
    }

    /** @param addedNanos how far the {@link AgeClock} was ahead of the monotonic one at the question */
    private record Word(Head head, long asOfNanos, long addedNanos) {

        private boolean isReachedBy(Head own) {
            return own.epoch().equals(head.epoch()) && own.revision() >= head.revision();
        }

        /** Of an epoch that is over, or of one that contradicts this node's. */
        private boolean isVoidFor(Head own) {
            return own.revision() > 0
                    && own.epoch().compareTo(head.epoch()) >= 0
                    && !own.epoch().equals(head.epoch());
        }

        private boolean isAsGoodAs(Word other) {
            return head.epoch().equals(other.head.epoch())
                    && head.revision() <= other.head.revision()
                    && asOfNanos - other.asOfNanos >= 0;
        }
    }

    ViewAge(AgeClock clock) {
        this.clock = clock;
    }

    /** The clock to read for {@link #nanos}. Thread-safe. */
    public AgeClock clock() {
        return clock;
    }

    /** Asks that as well from now on, whenever the age is wanted: so it need not be told each time that it has become younger. */
    public void ask(OwnWord word) {
        own = word;
    }

    /**
     * The age, in nanoseconds; absent if nobody has confirmed a view of that epoch in this process. Thread-safe.
     *
     * @param nowNanos by {@link AgeClock#nanos}
     */
    public OptionalLong nanos(Epoch epoch, long nowNanos) {
        return since(epoch, nowNanos, true);
    }

    /**
     * For how long this node has run without a confirmation. It leaves out sleeps, so no step of the wall clock changes it: use it to decide
     * whether there is a leader, and never as the age of the view. Thread-safe.
     *
     * @param nowNanos by the monotonic clock
     */
    public OptionalLong unconfirmedNanos(Epoch epoch, long nowNanos) {
        return since(epoch, nowNanos, false);
    }

    private OptionalLong since(Epoch epoch, long nowNanos, boolean countsSleep) {
        OptionalLong here = own.asOfNanos(epoch);
        Word last = confirmed;
        long elapsed = Long.MAX_VALUE;
        if (here.isPresent()) {
            elapsed = nowNanos - (countsSleep ? clock.nanosAt(here.getAsLong()) : here.getAsLong());
        }
        if (last != null && last.head.epoch().equals(epoch)) {
            elapsed = Math.min(elapsed, nowNanos - last.asOfNanos - (countsSleep ? last.addedNanos : 0));
        }
        return elapsed == Long.MAX_VALUE ? OptionalLong.empty() : withClockError(Math.max(0, elapsed));
    }

    private static OptionalLong withClockError(long elapsed) {
        return OptionalLong.of(elapsed + (elapsed >> CLOCK_ERROR_SHIFT) + 1);
    }

    /** As {@link #nanos}, in milliseconds, rounded up. Thread-safe. */
    public OptionalLong millis(Epoch epoch, long nowNanos) {
        OptionalLong nanos = nanos(epoch, nowNanos);
        return nanos.isEmpty() ? nanos : OptionalLong.of(Math.floorDiv(nanos.getAsLong() + MILLI - 1, MILLI));
    }

    /**
     * Takes the answer that a view at {@code head} was at most {@code ageNanos} old when this node asked.
     *
     * @param askedNanos by the monotonic clock
     * @param own where this node's view is
     */
    void hear(Head head, long askedNanos, long ageNanos, Head own) {
        Word word = new Word(head, askedNanos - ageNanos, clock.nanosAt(askedNanos) - askedNanos);
        if (waiting.stream().noneMatch(known -> known.isAsGoodAs(word))) {
            waiting.removeIf(word::isAsGoodAs);
            if (waiting.size() < WORDS_MAX || word.isReachedBy(own)) {
                waiting.add(word);
            }
        }
        reach(own);
    }

    /** The view has come to that head. */
    void reach(Head own) {
        for (Word word : waiting) {
            if (word.isReachedBy(own) && isNews(word)) {
                confirmed = word;
            }
        }
        waiting.removeIf(word -> word.isReachedBy(own) || word.isVoidFor(own));
    }

    private boolean isNews(Word word) {
        Word last = confirmed;
        return last == null || !last.head.epoch().equals(word.head.epoch()) || word.asOfNanos - last.asOfNanos > 0;
    }
}
