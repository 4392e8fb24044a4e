package dev.confab.spring;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Tells which properties changed, and holds the property source at one revision while beans are bound. A bean of each application
 * context with a node. Thread-safe.
 */
interface PropertyChanges {

    /**
     * Calls that listener with the names of the properties that got another value, a new one or none, in the spelling of the layers. One
     * call at a time, on a thread of the node, until the context is closed; what changes during a call comes in the next. When it is
     * called the property source has the changes already.
     */
    void listen(Consumer<Set<String>> listener);

    /**
     * Runs that action. All that it reads of the property source on the calling thread is of one revision, the present one; other threads
     * do not notice.
     */
    void atOneRevision(Runnable action);

    /** A bean begins to take those properties. If it does not, or hangs, a rollout that brought them is aborted. */
    void onUpdate(ChangedProperties changed, CompletableFuture<Boolean> isTaken);
}
