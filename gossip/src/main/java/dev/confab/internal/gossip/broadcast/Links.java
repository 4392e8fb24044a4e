package dev.confab.internal.gossip.broadcast;

import dev.confab.gossip.wire.PeerId;
import java.util.List;

/** What the broadcast knows of the network. Called on the node loop. */
public interface Links {

    /** The measured round trip to the farther peers. */
    long roundTripNanos();

    /** Whether a message to that peer would open a connection. */
    boolean needsHandshake(PeerId peer);

    /** Whether a partition may just have kept that peer's entries from this node. Their push is then lost, not late. */
    boolean wasCutOffFrom(PeerId peer);

    /** Whether a message has arrived in part. It may bring what this node lacks. */
    boolean isReceiving();

    /** Whether this node believes that peer, and a slow transfer from or to it makes progress. */
    boolean isTransferring(PeerId peer);

    /** Whether this node names a region, and either a peer names another or no peer is known yet. */
    boolean spansRegions();

    /** The living nodes of this node's region, itself included: voters first, then by name. */
    List<PeerId> ownRegion();
}
