package dev.confab.internal.health;

import dev.confab.internal.supervision.Supervisor;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a probe should have the process restarted: only for a {@linkplain Supervisor#loss loss}, and after a random time, so
 * that pods with the same cause do not restart together. Thread-safe.
 */
public final class Liveness {

    static final Duration DELAY_MIN = Duration.ofMinutes(1);
    static final Duration DELAY_MAX = Duration.ofMinutes(5);

    private final Supervisor supervisor;
    private final BooleanSupplier mayHaveOnlyCopy;
    private final LongSupplier nanoTime;
    private final long delayNanos;
    private @Nullable Long noticedNanos;

    /** Takes whether a restart might lose values that only this node's memory has. */
    public Liveness(
            Supervisor supervisor, BooleanSupplier mayHaveOnlyCopy, RandomGenerator random, LongSupplier nanoTime) {
        this.supervisor = supervisor;
        this.mayHaveOnlyCopy = mayHaveOnlyCopy;
        this.nanoTime = nanoTime;
        this.delayNanos = random.nextLong(DELAY_MIN.toNanos(), DELAY_MAX.toNanos());
    }

    /** Why the process should be restarted. The delay begins with the first call that finds the loss. */
    public Optional<String> failure() {
        return supervisor.loss().filter(loss -> isDue() && !mayHaveOnlyCopy.getAsBoolean());
    }

    private synchronized boolean isDue() {
        if (noticedNanos == null) {
            noticedNanos = nanoTime.getAsLong();
        }
        return nanoTime.getAsLong() - noticedNanos >= delayNanos;
    }
}
