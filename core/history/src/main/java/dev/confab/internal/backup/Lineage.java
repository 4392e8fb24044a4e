package dev.confab.internal.backup;

import dev.confab.gossip.wire.Epoch;
import dev.confab.internal.state.State;
import java.util.UUID;

/** One epoch of one cluster. Revisions can be compared only within it. Immutable. */
public record Lineage(UUID clusterId, Epoch epoch) {

    static Lineage of(State state) {
        return new Lineage(state.settings().clusterId(), state.head().epoch());
    }

    /** The first epoch of a new cluster. */
    public static Lineage first(UUID clusterId) {
        return new Lineage(clusterId, new Epoch(1, clusterId.getLeastSignificantBits()));
    }

    boolean isSameCluster(Lineage other) {
        return clusterId.equals(other.clusterId);
    }

    /** Whether this one began with a recovery, a manual restore or a continuation of the other. */
    boolean succeeds(Lineage other) {
        return isSameCluster(other) && epoch.compareTo(other.epoch) > 0;
    }

    @Override
    public String toString() {
        return "cluster " + clusterId + " in epoch " + epoch;
    }
}
