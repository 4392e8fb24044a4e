package dev.confab.internal.gossip.broadcast;

import dev.confab.gossip.wire.PeerId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * What this node carries for others, so that it can say when another should: few copies of what is new, few at a time of those
 * who are far behind. Who commits sends those to others first. Confined to the node loop.
 */
final class FanoutLoad {

    /** How many peers that are far behind are served at a time. */
    static final int FAR_MAX = 4;

    /** How long copies count: an answer may be lost, and be wanted again. */
    private static final long COPIES_NANOS = 1_000_000_000L;

    /** How many bytes a voter sends per {@link #VOTER_WINDOW_NANOS} to those who believe only voters, beyond the last answer. */
    static final int VOTER_BYTES_MAX = 4 << 20;

    static final long VOTER_WINDOW_NANOS = 100_000_000L;

    /** The rate at which a last piece is assumed to leave: one place's share of a voter's limit. */
    static final int PLACE_BYTES_PER_WINDOW = VOTER_BYTES_MAX / FAR_MAX;

    private final long servedNanos;

    /** The peers that are far behind and have a place here, each with the time at which its place expires. */
    private final Map<PeerId, Long> served = new LinkedHashMap<>();

    private final Set<PeerId> sentAway = new LinkedHashSet<>();
    private int copies;
    private long copiesEndNanos;
    private boolean isOrigin;
    private long voterBytes;
    private long voterWindowEndNanos;

    FanoutLoad(BroadcastOptions options) {
        this.servedNanos = options.requestTimeoutNanos();
    }

    /** Something new was pushed to so many peers. */
    void pushed(int peers, boolean isFromHere, long nowNanos) {
        copies = peers;
        copiesEndNanos = nowNanos + COPIES_NANOS;
        isOrigin = isFromHere;
    }

    /** Whether one more peer may get what is new from here; then that counts. */
    boolean takesOneMore(long nowNanos) {
        if (copies > 0 && nowNanos - copiesEndNanos >= 0) {
            copies = 0;
        }
        if (copies == 0) {
            copiesEndNanos = nowNanos + COPIES_NANOS;
        }
        return copies < BroadcastTree.DIRECT_MAX && ++copies > 0;
    }

    /** Whether a voter may answer one more peer that believes only voters. Such a peer has few others to ask, so only bytes count. */
    boolean hasVoterBytesLeft(long nowNanos) {
        if (voterBytes == 0 || nowNanos - voterWindowEndNanos >= 0) {
            voterBytes = 0;
            voterWindowEndNanos = nowNanos + VOTER_WINDOW_NANOS;
        }
        return voterBytes < VOTER_BYTES_MAX;
    }

    void sentAsVoter(long bytes) {
        voterBytes += bytes;
    }

    /** Whether a peer that is far behind may be served here and now. */
    boolean serves(PeerId peer, boolean hasOthers, long nowNanos) {
        served.values().removeIf(end -> nowNanos - end > 0);
        boolean isBegun = served.remove(peer) != null;
        boolean isSentAway = !isBegun && isOrigin && hasOthers && sentAway.add(peer);
        BoundedSets.trim(sentAway, PushPeers.PEERS_MAX);
        if (isSentAway || !isBegun && served.size() >= FAR_MAX) {
            return false;
        }
        sentAway.remove(peer);
        served.put(peer, nowNanos + servedNanos);
        return true;
    }

    boolean hasPlace(PeerId peer, long nowNanos) {
        Long endNanos = served.get(peer);
        return endNanos != null && nowNanos - endNanos <= 0;
    }

    /**
     * Frees the peer's place as soon as its last piece has had time to leave. If it were free at once, a crowd in which each needs a
     * single piece would be served all at the same time.
     */
    void sentLastPiece(PeerId peer, long bytes, long nowNanos) {
        served.replace(peer, nowNanos + Math.min(servedNanos, bytes * VOTER_WINDOW_NANOS / PLACE_BYTES_PER_WINDOW));
    }
}
