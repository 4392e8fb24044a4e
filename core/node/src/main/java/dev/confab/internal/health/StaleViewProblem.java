package dev.confab.internal.health;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Reports a view that has not been live for a while: the cluster has no leader, or this node does not reach it. Thread-safe. */
final class StaleViewProblem {

    /** After a start or a pause of the process, the first confirmation takes some seconds. */
    static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

    private static final String EFFECT =
            "no leader has confirmed this node's view within liveWithin: reads may be outdated and writes may fail; ";

    private static final String START_VOTERS =
            "check that a majority of the voters is up, and that they reach each other and this node";

    private static final String RECOVER =
            "if a majority of the voters' pods was deleted, new pods cannot take their votes: keep the living pods"
                    + " running and run confab recover; otherwise check that the voters reach each other and this node";

    private final String text;
    private final BooleanSupplier isStale;
    private final LongSupplier nanoTime;
    private boolean wasStale;
    private long sinceNanos;

    /**
     * @param isReplaceable whether the voters are pods, which cannot be started again once they are deleted
     * @param isStale whether the node has a view that is not live; thread-safe
     */
    StaleViewProblem(boolean isReplaceable, BooleanSupplier isStale, LongSupplier nanoTime) {
        this.text = EFFECT + (isReplaceable ? RECOVER : START_VOTERS);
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
                ? Optional.of(text)
                : Optional.empty();
    }
}
