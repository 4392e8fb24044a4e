package dev.confab.internal.health;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Reports a view that has not been live for a while: the cluster has no leader, or this node does not reach it. Thread-safe. */
final class StaleViewProblem {

    /** After a start or a pause of the process, the first confirmation takes some seconds. */
    static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

    private static final String TEXT =
            "no leader has confirmed this node's view within liveWithin: reads may be outdated and writes"
                    + " may fail; check that a majority of the voters is up, and that they reach each other and this node";

    private final BooleanSupplier isStale;
    private final LongSupplier nanoTime;
    private boolean wasStale;
    private long sinceNanos;

    /** @param isStale whether the node serves a view that is not live; thread-safe */
    StaleViewProblem(BooleanSupplier isStale, LongSupplier nanoTime) {
        this.isStale = isStale;
        this.nanoTime = nanoTime;
    }

    /** Call whenever the view may have become stale or live. */
    synchronized void onTick() {
        if (!wasStale) {
            sinceNanos = nanoTime.getAsLong();
        }
        wasStale = isStale.getAsBoolean();
    }

    synchronized Optional<String> text() {
        onTick(); // the view may have changed since the last tick
        return wasStale && nanoTime.getAsLong() - sinceNanos >= GRACE_PERIOD.toNanos()
                ? Optional.of(TEXT)
                : Optional.empty();
    }
}
