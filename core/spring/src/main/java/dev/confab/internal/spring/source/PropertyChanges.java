package dev.confab.internal.spring.source;

import dev.confab.internal.settings.BeanRejections.Failure;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Tells which properties changed, and holds the property source at one revision while beans are bound. A bean of each application
 * context with a node. Thread-safe.
 */
public interface PropertyChanges {

    /**
     * Calls that listener with the names of the properties that got another value, a new one or none, in the spelling of the layers,
     * and of those whose keys changed places. One
     * call at a time, on a thread of the node, until the context is closed; what changes during a call comes in the next. When it is
     * called the property source has the changes already.
     */
    void listen(Consumer<Set<String>> listener);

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

    /** Wraps an executor so that the node retries the coalescing tasks on it after a shortage. */
    default Executor retrying(Executor executor) {
        return executor;
    }
}
