package dev.confab.internal.settings;

import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A run of one binding that has to end before its settings show a range of revisions. Until it begins, it takes in all later changes.
 * Guarded by the {@link SettingBarrier}; the methods that complete futures run without that lock.
 */
final class PendingRun {

    /** Whether listeners and syncs still wait for this run. The write that caused it always does. */
    enum Status {
        AWAITED,
        /** Its binding made no progress for too long. */
        STUCK,
        /** Its binding has not caught up since it was stuck, or the JVM is short of resources. */
        SKIPPED,
        ENDED
    }

    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final CompletableFuture<Void> releasedInOrder = new CompletableFuture<>();
    private final Set<CompletableFuture<Void>> untilEnded = ConcurrentHashMap.newKeySet();
    private final long createdNanos;
    private long from;
    private long to;
    private boolean isQueued;
    private boolean hasBegun;
    private volatile Status status;

    PendingRun(long from, long to, Status status, long createdNanos) {
        this.from = from;
        this.to = to;
        this.status = status;
        this.createdNanos = createdNanos;
    }

    /** Returns a run of no binding, which only marks a place in the order of runs. */
    static PendingRun marker() {
        return new PendingRun(Long.MAX_VALUE, Long.MAX_VALUE, Status.ENDED, 0);
    }

    /** The first revision that it has to show. */
    long from() {
        return from;
    }

    boolean includes(long revision) {
        return from <= revision && revision <= to;
    }

    boolean isOfOneRevision() {
        return from == to;
    }

    void extend(long otherFrom, long otherTo) {
        from = Math.min(from, otherFrom);
        to = Math.max(to, otherTo);
    }

    long createdNanos() {
        return createdNanos;
    }

    /** Adds it to that queue, unless it was added before. */
    void queueOnce(Queue<PendingRun> queue) {
        if (!isQueued) {
            queue.add(this);
            isQueued = true;
        }
    }

    boolean hasBegun() {
        return hasBegun;
    }

    void begin() {
        hasBegun = true;
    }

    Status status() {
        return status;
    }

    boolean isAwaited() {
        return status == Status.AWAITED;
    }

    /** Whether it has yet to end, although listeners and syncs have gone on. */
    boolean isOvertaken() {
        return status == Status.STUCK || status == Status.SKIPPED;
    }

    /** Follow it with {@link #notifyWaiters}. An ended run stays ended. */
    void release(Status next) {
        if (status != Status.ENDED) {
            status = next;
        }
    }

    /** Completes when this run is no longer awaited. */
    CompletableFuture<Void> whenReleased() {
        return released.copy();
    }

    /** Completes when neither this run nor an earlier one of any binding is awaited. */
    CompletableFuture<Void> whenReleasedInOrder() {
        return releasedInOrder.copy();
    }

    /** Completes when this run has ended, however late. Cancel it if nobody waits any more, or a run that hangs would keep it. */
    @SuppressWarnings("UndefinedEquals") // a waiter is known by its future
    CompletableFuture<Void> whenEnded() {
        if (status == Status.ENDED) { // its waiters may have been notified already
            return SettingBarrier.SHOWN;
        }
        CompletableFuture<Void> ended = new CompletableFuture<>();
        untilEnded.add(ended);
        var unused = ended.whenComplete((done, failure) -> untilEnded.remove(ended));
        return ended;
    }

    void notifyWaiters() {
        released.complete(null);
        if (status == Status.ENDED) {
            untilEnded.forEach(waiter -> waiter.complete(null));
        }
    }

    void notifyWaitersInOrder() {
        releasedInOrder.complete(null);
    }

    void failWaiters(RuntimeException cause) {
        released.completeExceptionally(cause);
        releasedInOrder.completeExceptionally(cause);
        untilEnded.forEach(waiter -> waiter.completeExceptionally(cause));
    }
}
