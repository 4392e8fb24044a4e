package dev.confab.internal.rollout;

import dev.confab.internal.concurrent.PlatformThreads;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The requests that have ended in each of the last {@value #SECONDS_MAX} seconds with requests. Only the first of a second takes a lock, and
 * those that took long. Thread-safe.
 */
final class RequestHistory {

    static final int SECONDS_MAX = 300;

    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final RequestCount.Sum total = new RequestCount.Sum();
    private final Deque<Second> seconds = new ArrayDeque<>(); // guarded by this; the oldest first
    private RequestCount beforeOpenSecond = RequestCount.NONE; // guarded by this
    private @Nullable Durations ofOpenSecond; // guarded by this
    private volatile long openSecondNanos;

    /** @param durations null if all answers were quick */
    private record Second(
            long beganNanos, RequestCount count, @Nullable Durations durations) {}

    /**
     * @param count has only those as slow whose caller gave up within a second
     * @param durations of the others that did not fail
     */
    record Window(RequestCount count, Durations durations) {}

    RequestHistory(long nowNanos) {
        this.openSecondNanos = nowNanos;
    }

    /** @param tookNanos how long each answer took, unless it was a failure */
    void add(RequestCount ended, long tookNanos, long nowNanos) {
        if (nowNanos - openSecondNanos >= SECOND_NANOS) {
            PlatformThreads.run(() -> openSecondIfDue(nowNanos));
        }
        total.add(ended);
        if (tookNanos > Durations.SHORT_NANOS && ended.errors() + ended.slow() == 0) {
            PlatformThreads.run(() -> addDuration(tookNanos));
        }
    }

    private synchronized void openSecondIfDue(long nowNanos) {
        if (nowNanos - openSecondNanos >= SECOND_NANOS) {
            openSecond(nowNanos);
        }
    }

    private synchronized void addDuration(long tookNanos) {
        if (ofOpenSecond == null) {
            ofOpenSecond = new Durations();
        }
        ofOpenSecond.add(tookNanos);
    }

    private void openSecond(long nowNanos) {
        if (seconds.size() == SECONDS_MAX) {
            seconds.removeFirst();
        }
        RequestCount sum = total.get();
        seconds.addLast(new Second(openSecondNanos, sum.minus(beforeOpenSecond), ofOpenSecond));
        beforeOpenSecond = sum;
        ofOpenSecond = null;
        openSecondNanos = nowNanos;
    }

    RequestCount total() {
        return total.get();
    }

    /** The requests of the seconds that began at that time or later. */
    synchronized Window since(long fromNanos) {
        Deque<Second> all = new ArrayDeque<>(seconds);
        all.addLast(new Second(openSecondNanos, total.get().minus(beforeOpenSecond), ofOpenSecond));
        RequestCount count = RequestCount.NONE;
        Durations durations = new Durations();
        for (Second second : all) {
            if (second.beganNanos() - fromNanos >= 0) {
                count = count.plus(second.count());
                if (second.durations() != null) {
                    durations.addAll(second.durations());
                }
            }
        }
        return new Window(count, durations);
    }

    /** From now on {@link #since} leaves out the seconds that ended after that time. */
    synchronized void discardSince(long sinceNanos, long nowNanos) {
        openSecond(nowNanos);
        seconds.removeIf(second -> second.beganNanos() + SECOND_NANOS - sinceNanos > 0);
    }
}
