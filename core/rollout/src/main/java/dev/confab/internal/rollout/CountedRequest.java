package dev.confab.internal.rollout;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One request that the {@link RequestLog} counts. It has a fixed size, and lets go of the framework's request once it is settled. Thread-safe. */
public final class CountedRequest {

    final long beganNanos;

    private final RequestLog log;
    private volatile @Nullable Supplier<RequestState> probe;
    private volatile RequestState state = RequestState.WAITING;

    /** How long its caller has certainly waited for an answer. */
    private volatile long waitedNanos;

    /** Whether it has had bad candidates, so that no later trial may compare with it. */
    private volatile boolean isDiscarded;

    private volatile boolean hidesFailures;

    CountedRequest(RequestLog log, Supplier<RequestState> probe, long beganNanos) {
        this.log = log;
        this.probe = probe;
        this.beganNanos = beganNanos;
    }

    /** Says how it has ended. Of later calls only a failure counts, in place of the earlier end. */
    public void end(RequestState how) {
        log.onEnd(this, how);
    }

    /** Marks a GraphQL or gRPC request, whose 200 is no evidence. Call it before {@link #end}. */
    public void markAsHidingFailures() {
        hidesFailures = true;
    }

    boolean hidesFailures() {
        return hidesFailures;
    }

    void discard() {
        isDiscarded = true;
    }

    boolean isDiscarded() {
        return isDiscarded;
    }

    boolean isOpen() {
        return state == RequestState.WAITING;
    }

    long waitedNanos() {
        return waitedNanos;
    }

    /** Asks the framework how far it has come. */
    RequestState poll(long nowNanos) {
        Supplier<RequestState> open = probe;
        RequestState found;
        try {
            found = open == null ? state : open.get();
        } catch (RuntimeException e) { // a server that has recycled the request without reporting its end
            found = RequestState.IGNORED;
        }
        synchronized (this) {
            if (found == RequestState.WAITING && isOpen()) {
                waitedNanos = nowNanos - beganNanos;
            }
        }
        return found;
    }

    /** Returns the state before; null if that one stays. */
    synchronized @Nullable RequestState settle(RequestState next, long waited) {
        RequestState earlier = state;
        if (earlier == RequestState.WAITING) {
            waitedNanos = waited;
            probe = null;
        } else if (next != RequestState.FAILED || earlier == next || earlier == RequestState.IGNORED) {
            return null;
        }
        state = next;
        return earlier;
    }
}
