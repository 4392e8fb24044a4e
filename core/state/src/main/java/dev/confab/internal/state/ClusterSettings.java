package dev.confab.internal.state;

import java.util.UUID;

/**
 * What the cluster as a whole agreed on. Immutable.
 *
 * @param clusterId random, given with the first commit; tells apart clusters of one name
 * @param version of the {@link Rules} by which commands are decided, so that voters of two releases decide alike
 */
public record ClusterSettings(UUID clusterId, int version, Limits limits) {

    /** Before the first commit. */
    public static final ClusterSettings UNFOUNDED = new ClusterSettings(new UUID(0, 0), Rules.FIRST, Limits.DEFAULT);

    ClusterSettings withVersion(int newVersion) {
        return new ClusterSettings(clusterId, newVersion, limits);
    }

    ClusterSettings with(Limits newLimits) {
        return new ClusterSettings(clusterId, version, newLimits);
    }

    public boolean isFounded() {
        return !clusterId.equals(UNFOUNDED.clusterId);
    }

    /** False if either is not founded. */
    public boolean isAnotherClusterThan(ClusterSettings other) {
        return isFounded() && other.isFounded() && !clusterId.equals(other.clusterId);
    }
}
