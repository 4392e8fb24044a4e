package dev.confab.internal.gossip;

import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.transport.Transport;
import java.util.Comparator;
import java.util.List;

/** Knows which peers to ask for what only a voter's certificate is believed about. Its answers are hints: each connection is checked. */
public final class VoterFinder implements Steppable {

    private final Transport transport;
    private final MembershipEndpoint membership;

    VoterFinder(Transport transport, MembershipEndpoint membership, GossipMessenger messenger) {
        this.transport = transport;
        this.membership = membership;
    }

    /** Begins to hear others. Call it once. */
    void open() {}

    /** The living peers that this node may believe, the likeliest first; all of them if it believes every member. Thread-safe. */
    public List<Member> candidates() {
        return membership.peers().stream()
                .filter(peer -> transport
                        .peerAt(peer.address())
                        .map(transport.voters()::believes)
                        .orElse(true))
                .sorted(Comparator.comparing(
                        peer -> transport.peerAt(peer.address()).isEmpty()))
                .toList();
    }

    @Override
    public void onTick() {}

    @Override
    public long nanosUntilDue() {
        return NEVER;
    }
}
