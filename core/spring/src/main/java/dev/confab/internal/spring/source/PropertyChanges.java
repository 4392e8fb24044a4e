package dev.confab.internal.spring.source;

import dev.confab.internal.settings.BeanRejections.Failure;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Is told how beans take changed properties, and holds the property source at one revision while beans are bound. A bean of each application
 * context with a node. Thread-safe.
 */
public interface PropertyChanges {

    /**
     * Runs that action. All that it reads of the property source on the calling thread is of one revision, the present one; other threads
     * do not notice.
     */
    void atOneRevision(Runnable action);

    /**
     * A bean begins to take changed properties. Until the future completes the node has not applied them; it fails the future if that
     * takes too long.
     */
    void onUpdate(CompletableFuture<Void> done);

    /** Replaces what that owner does not take. It counts as rejected, and aborts the rollouts that brought it. */
    default void onFailures(Object owner, List<Failure> failures) {}

    /** Runs a task after that time, if there is a node. It must not block or run code of the application. Returns what cancels it. */
    default Runnable later(Duration delay, Runnable task) {
        return () -> {};
    }

    /** Wraps an executor so that the node retries the coalescing tasks on it after a shortage. */
    default Executor retrying(Executor executor) {
        return executor;
    }
}
