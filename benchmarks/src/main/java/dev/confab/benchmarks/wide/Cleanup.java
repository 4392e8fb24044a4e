package dev.confab.benchmarks.wide;

import java.util.ArrayDeque;
import java.util.Deque;

/** Ends what was started, the newest first. It can be used again after a close. Confined to the main thread. */
final class Cleanup implements AutoCloseable {

    private final Deque<Runnable> actions = new ArrayDeque<>();

    void add(Runnable action) {
        actions.push(action);
    }

    /** Runs all actions, even if one fails. */
    @Override
    public void close() {
        if (!actions.isEmpty()) {
            try {
                actions.pop().run();
            } finally {
                close();
            }
        }
    }
}
