package dev.confab.internal.rollout;

import dev.confab.internal.rollout.RequestCount.Pace;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Counts each HTTP request of an application once, from its beginning: for the {@link RequestHistory}, and for the {@link RequestTally} of each
 * trial. No framework reports the first byte of an answer, so requests that have been open for a second are polled, by the first request of
 * each second and by each trial. Thread-safe.
 */
public final class RequestLog {

    /** Further requests count only when they end. */
    static final int OPEN_MAX = 50_000;

    /** An older request counts as abandoned, since a framework may lose an end. */
    static final long AGE_NANOS_MAX = TimeUnit.HOURS.toNanos(1);

    /** No quicker request is slow, or is polled. */
    static final long QUICK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Beans get the stable values a moment after a trial has ended. */
    private static final long WITHDRAWAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final LongSupplier nanoTime;
    private final long beganNanos;
    private final RequestHistory history;
    private final Set<CountedRequest> open = ConcurrentHashMap.newKeySet();
    private final List<RequestTally> tallies = new CopyOnWriteArrayList<>();
    private final AtomicLong polledNanos;

    /** When the first answer that went on for over a second was seen. */
    private volatile OptionalLong firstStreamNanos = OptionalLong.empty();

    private volatile long discardedUntilNanos;

    RequestLog(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.beganNanos = nanoTime.getAsLong();
        this.history = new RequestHistory(beganNanos);
        this.polledNanos = new AtomicLong(beganNanos);
        this.discardedUntilNanos = beganNanos;
    }

    /**
     * Counts a request that has just begun.
     *
     * @param probe says how far it has come; it runs on any thread, and must not block
     */
    public CountedRequest begin(Supplier<RequestState> probe) {
        long nowNanos = nanoTime.getAsLong();
        long lastNanos = polledNanos.get();
        if (nowNanos - lastNanos >= QUICK_NANOS && polledNanos.compareAndSet(lastNanos, nowNanos)) {
            poll(nowNanos);
        }
        CountedRequest request = new CountedRequest(this, probe, nowNanos);
        if (nowNanos - discardedUntilNanos < 0) {
            request.discard();
        }
        if (open.size() < OPEN_MAX) {
            open.add(request);
        }
        return request;
    }

    void onEnd(CountedRequest request, RequestState end) {
        long nowNanos = nanoTime.getAsLong();
        settle(request, end, nowNanos - request.beganNanos, nowNanos);
    }

    /** Settles the requests that stream, or whose end was not reported. The exact time is unknown: the history takes the latest possible one, a trial the earliest. */
    void poll(long nowNanos) {
        for (CountedRequest request : open) {
            long ageNanos = nowNanos - request.beganNanos;
            if (ageNanos <= QUICK_NANOS) {
                continue;
            }
            RequestState state = ageNanos > AGE_NANOS_MAX ? RequestState.ABANDONED : request.poll(nowNanos);
            if (state != RequestState.WAITING) {
                settle(request, state, request.waitedNanos(), nowNanos);
            }
        }
    }

    private void settle(CountedRequest request, RequestState state, long waitedNanos, long nowNanos) {
        RequestState earlier = request.settle(state, waitedNanos);
        if (earlier == RequestState.WAITING) {
            open.remove(request);
        }
        if (earlier == null || state == RequestState.IGNORED) {
            return;
        }
        if (!request.isDiscarded()) {
            remember(request, earlier, state, nowNanos);
        }
        for (RequestTally tally : tallies) {
            if (tally.covers(request.beganNanos)) {
                if (earlier == RequestState.WAITING && request.hidesFailures()) {
                    tally.addHidingFailures();
                }
                tally.add(change(
                        earlier,
                        state,
                        tally.paceOf(earlier == RequestState.WAITING ? state : earlier, request.waitedNanos())));
            }
        }
    }

    /** A caller that gave up after over a second counts with that time, since it may have ended a long poll. */
    private void remember(CountedRequest request, RequestState earlier, RequestState state, long nowNanos) {
        if (state == RequestState.STREAMING && !hasStreamed()) {
            firstStreamNanos = OptionalLong.of(nowNanos);
        }
        long tookNanos = nowNanos - request.beganNanos;
        boolean isGivenUp = state == RequestState.ABANDONED && tookNanos <= QUICK_NANOS;
        history.add(change(earlier, state, isGivenUp ? Pace.SLOW : Pace.IN_TIME), tookNanos, nowNanos);
    }

    /** A failure that is reported after the end replaces it. */
    private static RequestCount change(RequestState earlier, RequestState state, Pace pace) {
        RequestCount count = RequestCount.of(state, pace, 1);
        return earlier == RequestState.WAITING ? count : count.minus(RequestCount.of(earlier, pace, 1));
    }

    /** Counts that many requests that have begun and ended just now, for simulations. */
    void add(RequestState end, long times) {
        RequestCount count = RequestCount.of(end, Pace.IN_TIME, times);
        history.add(count, 0, nanoTime.getAsLong());
        tallies.forEach(tally -> tally.add(count));
    }

    void attach(RequestTally tally) {
        tallies.add(tally);
    }

    void detach(RequestTally tally) {
        tallies.remove(tally);
    }

    /** Keeps the requests since that time from later trials, also those that are still open or begin in the next moment. */
    void discardSince(long sinceNanos) {
        long nowNanos = nanoTime.getAsLong();
        for (CountedRequest request : open) {
            if (request.beganNanos - sinceNanos >= 0) {
                request.discard();
            }
        }
        if (firstStreamNanos.orElse(sinceNanos) - sinceNanos > 0) {
            firstStreamNanos = OptionalLong.empty();
        }
        discardedUntilNanos = nowNanos + WITHDRAWAL_NANOS;
        history.discardSince(sinceNanos, nowNanos);
    }

    /** All requests that are over. */
    RequestCount total() {
        return history.total();
    }

    RequestHistory history() {
        return history;
    }

    /** A live view. */
    Collection<CountedRequest> open() {
        return open;
    }

    /** Whether an answer has ever gone on for over a second. */
    boolean hasStreamed() {
        return firstStreamNanos.isPresent();
    }

    long beganNanos() {
        return beganNanos;
    }

    long nowNanos() {
        return nanoTime.getAsLong();
    }
}
