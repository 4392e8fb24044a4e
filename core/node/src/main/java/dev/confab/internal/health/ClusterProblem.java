package dev.confab.internal.health;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What is wrong between a node and its cluster: a stale view, silent seeds, or a slow start. Thread-safe. */
final class ClusterProblem {

    /** How long a start may take before it is a problem; it may have to wait for the seeds. */
    static final Duration START_GRACE_PERIOD = SeedContacts.PATIENCE;

    private final Supplier<Optional<String>> staleView;
    private final Supplier<Optional<String>> silentSeeds;
    private final Supplier<Optional<String>> notReadyReason;
    private final LongSupplier nanoTime;
    private final long startNanos;

    /** @param notReadyReason what the node waits for; absent once it is ready or closed */
    ClusterProblem(
            Supplier<Optional<String>> staleView,
            Supplier<Optional<String>> silentSeeds,
            Supplier<Optional<String>> notReadyReason,
            LongSupplier nanoTime) {
        this.staleView = staleView;
        this.silentSeeds = silentSeeds;
        this.notReadyReason = notReadyReason;
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
    }

    /** A retired seed stays silent for good, so silent seeds must not hide a stale view. They do explain a slow start. */
    Optional<String> text() {
        return Stream.concat(staleView.get().stream(), silentSeeds.get().stream())
                .reduce((stale, seeds) -> stale + "; " + seeds)
                .or(this::slowStart);
    }

    private Optional<String> slowStart() {
        return nanoTime.getAsLong() - startNanos < START_GRACE_PERIOD.toNanos()
                ? Optional.empty()
                : notReadyReason.get().map(what -> "this node is not ready, it waits for: " + what);
    }
}
