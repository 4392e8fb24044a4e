package dev.confab.internal.rollout;

import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Function;

/**
 * The latest stretch of a trial in which one kind of request has had more than a given share. It shows a change that begins late, which the
 * good requests before it would hide. Confined to the node loop.
 */
final class Streak {

    /** So many seconds may be pauses of the collector, or a cold start. */
    private static final int BURST_SECONDS = RequestJudge.SLOW_SECONDS_MIN - 1;

    /** If those have more of the excess, the other seconds may be noise. */
    private static final double BURST_SHARE_MAX = 0.8;

    private final Queue<Double> highestExcesses = new PriorityQueue<>();
    private final Function<RequestCount, Share> kind;
    private final double shareMin;
    private RequestCount start = RequestCount.NONE;
    private RequestCount end = RequestCount.NONE;
    private int seconds;

    Streak(Function<RequestCount, Share> kind, double shareMin) {
        this.kind = kind;
        this.shareMin = shareMin;
    }

    /**
     * Call it each second.
     *
     * @param open how many requests of this kind are still open; a few old ones must not prolong a burst
     */
    void step(RequestCount since, long open) {
        boolean hasGrown = kind.apply(since).hits() > kind.apply(end).hits();
        highestExcesses.add(Math.max(0, excess(kind.apply(since.minus(end)))));
        if (highestExcesses.size() > BURST_SECONDS) {
            highestExcesses.remove();
        }
        end = since;
        if (share().value() <= shareMin) {
            start = since;
            seconds = 0;
            highestExcesses.clear();
        } else if (hasGrown || 2 * open > share().hits()) {
            seconds++;
        }
    }

    Share share() {
        return kind.apply(end.minus(start));
    }

    /** In how many of its seconds there were such requests. A pause of the collector makes many slow, but in one step. */
    int seconds() {
        return seconds;
    }

    /** Whether its few worst seconds explain it. */
    boolean isBurst() {
        return highestExcesses.stream().mapToDouble(Double::doubleValue).sum() > BURST_SHARE_MAX * excess(share());
    }

    /** How many more requests are of this kind than the given share allows. */
    private double excess(Share share) {
        return share.hits() - shareMin * share.requests();
    }

    /** Whether it clearly differs from the trial before it. */
    boolean standsOut() {
        return share().hits() >= RequestJudge.REQUESTS_MIN && share().isClearlyAbove(kind.apply(start));
    }
}
