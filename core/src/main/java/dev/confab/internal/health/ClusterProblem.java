package dev.confab.internal.health;

import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** What is wrong between a node and its cluster: a stale view, silent seeds, or a start that does not end. Thread-safe. */
final class ClusterProblem {

    private final Supplier<Optional<String>> staleView;
    private final Supplier<Optional<String>> silentSeeds;
    private final Supplier<Optional<String>> waitsFor;
    private final LongSupplier nanoTime;
    private final long startNanos;

    /** @param waitsFor what the node waits for; absent once it is ready or closed */
    ClusterProblem(
            Supplier<Optional<String>> staleView,
            Supplier<Optional<String>> silentSeeds,
            Supplier<Optional<String>> waitsFor,
            LongSupplier nanoTime) {
        this.staleView = staleView;
        this.silentSeeds = silentSeeds;
        this.waitsFor = waitsFor;
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
    }

    /** Silent seeds come last: a seed that was retired stays silent for good, and must not hide an outage. */
    Optional<String> text() {
        Optional<String> seeds = silentSeeds.get();
        return staleView
                .get()
                .or(this::lateStart)
                .map(outage -> outage + seeds.map(text -> "; " + text).orElse(""))
                .or(() -> seeds);
    }

    private Optional<String> lateStart() {
        return nanoTime.getAsLong() - startNanos < SeedContacts.PATIENCE.toNanos()
                ? Optional.empty()
                : waitsFor.get().map(what -> "this node is not ready, it waits for: " + what);
    }
}
