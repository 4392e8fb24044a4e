package dev.confab.internal.state.rollout;

import dev.confab.internal.gossip.wire.StableHash;

/**
 * Gives each node and each subject its position in a rollout; those below a threshold have the candidates. Nodes of all releases must
 * compute the same, so it never changes.
 */
public final class AudienceHash {

    private static final int POSITION_BITS = 48;

    /** Positions are 0 or more and less than this, which is the threshold for everybody. */
    public static final long POSITIONS = 1L << POSITION_BITS;

    private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

    private AudienceHash() {}

    /** The hash of the name of a node, or of the id of a subject or rollout. */
    public static long of(String name) {
        return StableHash.mixed(StableHash.of(StableHash.SEED, name));
    }

    static long ofLabel(String name, String value) {
        return StableHash.mixed(StableHash.of(of(name), value));
    }

    /** Depends on the rollout, so that others come first each time. Both hashes are mixed already, so one multiplication is enough. */
    static long position(long rolloutHash, long nameHash) {
        return ((rolloutHash ^ nameHash) * GOLDEN_RATIO) >>> (Long.SIZE - POSITION_BITS);
    }
}
