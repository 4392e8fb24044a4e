package dev.confab.internal.replica;

import dev.confab.gossip.wire.PeerId;
import java.util.List;
import java.util.Optional;

/** The replica as the application reads it: the {@link Replica} itself, or an {@link OpenedReplica} on a node with private keys. */
public interface ReplicaView extends ReadableState {

    /** The node whose copy this is. */
    PeerId node();

    /**
     * Returns the consecutive recent commits that follow that revision in the present epoch, as many as fit; none if it is the present one.
     * Absent if they are not remembered that far back, if the first alone exceeds {@code bytesMax}, or if the revision lies ahead.
     * Thread-safe.
     *
     * @param bytesMax of the encoded commits together
     */
    Optional<List<RecentCommit>> after(long revision, long bytesMax);
}
