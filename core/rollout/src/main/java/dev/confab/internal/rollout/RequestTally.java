package dev.confab.internal.rollout;

import dev.confab.internal.rollout.EarlierRequests.Limits;
import dev.confab.internal.rollout.RequestCount.Pace;
import java.util.Collection;
import java.util.concurrent.atomic.LongAdder;

/** Counts the requests that begin during one trial. Thread-safe. */
final class RequestTally {

    private final long sinceNanos;
    private final boolean acceptsStreams;
    private final RequestCount.Sum ended = new RequestCount.Sum();
    private final LongAdder endedHidingFailures = new LongAdder();
    private volatile Limits limits;

    /**
     * @param hanging how many of the slow requests are still open
     * @param hidingFailures how many of the decided requests are GraphQL or gRPC requests
     */
    record Reading(RequestCount count, long hanging, long hidingFailures) {

        static final Reading NONE = new Reading(RequestCount.NONE, 0, 0);
    }

    /** @param acceptsStreams whether they are usual; if not, an answer that begins and goes on may hang */
    RequestTally(long sinceNanos, Limits limits, boolean acceptsStreams) {
        this.sinceNanos = sinceNanos;
        this.limits = limits;
        this.acceptsStreams = acceptsStreams;
    }

    boolean covers(long beganNanos) {
        return beganNanos - sinceNanos >= 0;
    }

    Limits limits() {
        return limits;
    }

    /** A caller that gives up has had no answer in time, unless it has ended a long poll that lasted as long as earlier ones. */
    Pace paceOf(RequestState state, long waitedNanos) {
        Limits present = limits;
        boolean isLongPoll = waitedNanos > RequestLog.QUICK_NANOS && waitedNanos <= present.longPollNanos();
        if (waitedNanos > present.slowNanos() || (state == RequestState.ABANDONED && !isLongPoll)) {
            return Pace.SLOW;
        }
        boolean isUnusualStream = state == RequestState.STREAMING && !acceptsStreams;
        return waitedNanos > present.overdueNanos() || isUnusualStream ? Pace.OVERDUE : Pace.IN_TIME;
    }

    /** Call it before that request is added, so that no reading takes it for evidence. */
    void addHidingFailures() {
        endedHidingFailures.increment();
    }

    void add(RequestCount count) {
        ended.add(count);
    }

    /** Takes new limits, and counts the ended and the open requests. One that is just ending may be missed, but is not counted twice. */
    Reading read(Collection<CountedRequest> open, Limits next, long nowNanos) {
        limits = next;
        RequestCount count = ended.get();
        long hiding = endedHidingFailures.sum();
        long all = 0;
        long slow = 0;
        long overdue = 0;
        for (CountedRequest request : open) {
            if (covers(request.beganNanos)) {
                Pace pace = paceOf(RequestState.WAITING, nowNanos - request.beganNanos);
                all++;
                slow += pace == Pace.SLOW ? 1 : 0;
                hiding += pace == Pace.SLOW && request.hidesFailures() ? 1 : 0;
                overdue += pace == Pace.OVERDUE ? 1 : 0;
            }
        }
        return new Reading(count.plus(new RequestCount(all, 0, slow, overdue, 0, all - slow)), slow, hiding);
    }
}
