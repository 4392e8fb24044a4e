package dev.confab.internal.write;

import dev.confab.internal.concurrent.CallbackQueue;
import dev.confab.internal.concurrent.ResultFuture;
import dev.confab.internal.local.NodeThreads;
import dev.confab.replica.BoundExceededException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Through here pass the results of all calls that the application makes: inside, futures complete on threads of the node and only its own
 * steps may depend on them; outside, whatever the application makes depend on them runs on threads for callbacks. Thread-safe.
 */
public record ApplicationCalls(NodeThreads threads) {

    /**
     * Makes a call.
     *
     * @return a future for the application. It fails with a {@link BoundExceededException}, and the call is not made, if so much code of the
     *     application is blocked that what depends on it would not run
     */
    public <T> CompletableFuture<T> answer(Supplier<CompletableFuture<T>> call) {
        CallbackQueue dependents = threads.dependents();
        if (dependents.isStuck()) {
            return CompletableFuture.failedFuture(new BoundExceededException(
                    "blockedCallbacksMax",
                    CallbackQueue.BLOCKED_MAX,
                    CallbackQueue.BLOCKED_MAX + 1L,
                    "nothing was done: "
                            + threads.blocked().orElse("code of the application blocks the node's threads")));
        }
        return ResultFuture.of(call.get(), threads.retrying(task -> {
            if (!dependents.offer(task)) {
                task.run(); // after the end, for none may hang
            }
        }));
    }

    /** Runs the steps of a write that may be slow, such as a tenant's rules. */
    public Executor steps(Requester.Origin origin) {
        return origin.steps(threads);
    }

    /** Builds results that need no tenant's rule. */
    public Executor results() {
        return threads.checks();
    }

    /** Where listeners run that bring no executor. */
    public Executor listeners() {
        return threads.listeners();
    }

    /** As {@link #answer(Supplier)}, with a function that may take its time. */
    public <T, R> CompletableFuture<R> answer(Supplier<CompletableFuture<T>> call, Function<T, R> result) {
        return answer(() -> call.get().thenApplyAsync(result, threads.checks()));
    }
}
