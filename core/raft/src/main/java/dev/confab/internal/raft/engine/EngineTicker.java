package dev.confab.internal.raft.engine;

import dev.confab.internal.concurrent.SerialExecutor;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Runs the engine's periodic checks about once per heartbeat, if possible when a heartbeat has woken its thread anyway: a timer of their
 * own would wake a silent voter twice as often. Confined to the engine's thread.
 */
final class EngineTicker implements SerialExecutor.Pace {

    private final Runnable checks;
    private final long earliestNanos;
    private final long latestNanos;
    private final LongSupplier nanoTime;
    private long lastNanos;

    EngineTicker(Runnable checks, Duration heartbeat, LongSupplier nanoTime) {
        this.checks = checks;
        this.earliestNanos = heartbeat.toNanos() * 4 / 5;
        this.latestNanos = heartbeat.toNanos() * 6 / 5;
        this.nanoTime = nanoTime;
        this.lastNanos = nanoTime.getAsLong();
    }

    @Override
    public long afterTurn(boolean hasRun) {
        long now = nanoTime.getAsLong();
        if (now - lastNanos >= earliestNanos) {
            lastNanos = now;
            checks.run();
        }
        return lastNanos + latestNanos - now;
    }
}
