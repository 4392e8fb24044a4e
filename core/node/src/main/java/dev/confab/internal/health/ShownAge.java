package dev.confab.internal.health;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.internal.write.RecentView.Age;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The age of a view that may lag behind the replica while values are decrypted. A confirmation of the replica counts once the view has
 * reached the head that the replica had then. Thread-safe; racy on purpose, for each confirmation stays true.
 */
final class ShownAge implements Age {

    private final Age ofReplica;
    private final Supplier<Head> replica;
    private final Supplier<Head> shown;
    private volatile @Nullable Confirmed reached;
    private volatile @Nullable Confirmed awaited;

    /** That head has all that was acknowledged before that time. */
    private record Confirmed(Head head, long nanos) {}

    ShownAge(Age ofReplica, Supplier<Head> replica, Supplier<Head> shown) {
        this.ofReplica = ofReplica;
        this.replica = replica;
        this.shown = shown;
    }

    @Override
    public OptionalLong nanos(Epoch epoch, long nowNanos) {
        OptionalLong age = ofReplica.nanos(epoch, nowNanos);
        if (age.isEmpty()) {
            return age;
        }
        Confirmed counting = follow(new Confirmed(replica.get(), nowNanos - age.getAsLong()));
        return counting != null && counting.head().epoch().equals(epoch)
                ? OptionalLong.of(Math.max(0, nowNanos - counting.nanos()))
                : OptionalLong.empty();
    }

    private @Nullable Confirmed follow(Confirmed newest) {
        Head view = shown.get();
        if (hasReached(view, newest.head())) {
            if (!newest.equals(reached)) { // readers of bounded views share the field
                reached = newest;
                awaited = null;
            }
            return newest;
        }
        Confirmed earlier = awaited;
        if (earlier == null || !earlier.head().epoch().equals(newest.head().epoch())) {
            awaited = newest;
        } else if (hasReached(view, earlier.head())) {
            reached = earlier;
            awaited = newest;
        }
        return reached;
    }

    /** A client may switch clusters, whose epochs have no order. */
    private static boolean hasReached(Head view, Head head) {
        return view.epoch().equals(head.epoch()) && view.revision() >= head.revision();
    }
}
