package dev.confab.internal.client;

import dev.confab.internal.local.NodeThreads;
import dev.confab.model.ClosedException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Fetches beside the waiting poll, for those who cannot wait for it. Thread-safe. */
final class ExtraFetches {

    private final Fetcher fetcher;
    private final NodeThreads threads;
    private final Runnable afterFetch;
    private final AtomicBoolean isRefreshing = new AtomicBoolean();

    /** @param afterFetch runs on the fetching thread, to report a change that no poll will return */
    ExtraFetches(Fetcher fetcher, NodeThreads threads, Runnable afterFetch) {
        this.fetcher = fetcher;
        this.threads = threads;
        this.afterFetch = afterFetch;
    }

    /** Completes when the replica has the answer. A {@link RequestFailure} need not be logged, since the polls report it too. */
    CompletableFuture<Void> fetch(Duration delay) {
        CompletableFuture<Void> fetched = new CompletableFuture<>();
        if (!threads.request(() -> fetchInto(fetched), delay)) {
            fetched.completeExceptionally(new ClosedException("this client is closed"));
        }
        return fetched;
    }

    private void fetchInto(CompletableFuture<Void> fetched) {
        try {
            fetcher.fetch(Duration.ZERO);
            afterFetch.run();
            fetched.complete(null);
        } catch (RequestFailure e) {
            fetched.completeExceptionally(e);
        } catch (RuntimeException | Error e) {
            fetched.completeExceptionally(e);
            throw e;
        }
    }

    /** After a sleep or a clock step, the waiting poll confirms only the time before it, and its connection may be dead. */
    void refreshAfterClockJumps(BooleanSupplier hasBeenServed) {
        fetcher.clock().onJump(() -> {
            threads.wakeLoop(); // the view may no longer be live
            if (hasBeenServed.getAsBoolean() && isRefreshing.compareAndSet(false, true)) {
                var unused = fetch(Duration.ZERO).whenComplete((done, failure) -> isRefreshing.set(false));
            }
        });
    }
}
