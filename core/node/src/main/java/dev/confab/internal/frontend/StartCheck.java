package dev.confab.internal.frontend;

import dev.confab.internal.node.Instance;
import java.time.Duration;

/**
 * Whether an application can begin to work with its node: if {@code awaitReady} has returned, or would return at once. Once it is so it
 * stays so, whatever becomes of the cluster. An application with a bean container must have started too. Does not block. Thread-safe.
 */
public final class StartCheck {

    private final Instance node;
    private final Duration liveStartWithin;
    private final long beginNanos;
    private volatile boolean isOver;

    /** @param liveStartWithin how long a start waits for a live view */
    public StartCheck(Instance node, Duration liveStartWithin) {
        this.node = node;
        this.liveStartWithin = liveStartWithin;
        this.beginNanos = node.nanoTime();
    }

    /** The application has waited, and goes on with what there is. */
    public void awaited() {
        isOver = true;
    }

    public boolean isReady() {
        if (!isOver && node.isReadyForApplication() && (node.health().isLive() || hasWaitedLongEnough())) {
            isOver = true;
        }
        return isOver && node.reads().beans().isReady();
    }

    public String waitsFor() {
        if (isOver) {
            return "the start of its application";
        }
        return node.isReady() && !node.isReadyForApplication() ? "the decoders of its settings" : node.waitsFor();
    }

    private boolean hasWaitedLongEnough() {
        return node.nanoTime() - beginNanos >= liveStartWithin.toNanos();
    }
}
