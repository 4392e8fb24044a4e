package dev.confab.internal.gossip;

import java.util.concurrent.Executor;

/** The thread that steps the parts of a node; all of them are stepped soon after each {@link #execute}. Thread-safe. */
@FunctionalInterface
public interface NodeLoop extends Executor {

    /** Runs a task that concerns only that part, so that the others need not be stepped. In order with all other tasks. */
    default void executeFor(Steppable part, Runnable task) {
        execute(task);
    }
}
