package dev.confab.internal.concurrent;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Counts operations that are in flight, so that a close can wait for them. Thread-safe. */
public final class InFlight {

    private final AtomicInteger count = new AtomicInteger();
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private volatile boolean isDraining;

    /** Starts the operation, or fails with the refusal once {@link #drain} was called. */
    @SuppressWarnings("FutureReturnValueIgnored") // the caller gets the failure, without a wrapper
    public <T> CompletableFuture<T> run(Supplier<CompletableFuture<T>> operation, Supplier<RuntimeException> refusal) {
        count.incrementAndGet(); // before isDraining is read: drain() does it the other way round
        try {
            CompletableFuture<T> result = isDraining ? CompletableFuture.failedFuture(refusal.get()) : operation.get();
            result.whenComplete((value, failure) -> onEnded());
            return result;
        } catch (RuntimeException | Error e) {
            onEnded();
            throw e;
        }
    }

    /** Refuses further operations, and returns a future that completes when those in flight have ended. */
    public CompletableFuture<Void> drain() {
        isDraining = true;
        completeIfDrained();
        return drained.copy();
    }

    private void onEnded() {
        count.decrementAndGet();
        completeIfDrained();
    }

    /** The flag is read first: a count of 0 from before it was set proves nothing. */
    private void completeIfDrained() {
        if (isDraining && count.get() == 0) {
            drained.complete(null);
        }
    }
}
