package dev.confab.internal.gossip;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.broadcast.Links;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.gossip.transport.ConnectionState;
import dev.confab.internal.gossip.transport.Transport;
import java.util.Comparator;
import java.util.List;

/** The network as the transport and the membership see it. Confined to the node loop. */
final class MeasuredLinks implements Links {

    private final Transport transport;
    private final MembershipEndpoint membership;
    private final String region;
    private long seenChanges = -1;
    private boolean spansRegions;

    MeasuredLinks(Transport transport, MembershipEndpoint membership) {
        this.transport = transport;
        this.membership = membership;
        this.region = membership.self().nodeMetadata().region();
    }

    @Override
    public long roundTripNanos() {
        return membership.roundTripNanos();
    }

    @Override
    public boolean needsHandshake(PeerId peer) {
        return membership
                .addressOf(peer)
                .filter(address -> transport.state(address) == ConnectionState.DISCONNECTED)
                .isPresent();
    }

    @Override
    public boolean wasCutOffFrom(PeerId peer) {
        return membership.wasCutOffFrom(peer);
    }

    @Override
    public boolean isReceiving() {
        return transport.transfers().isReceiving();
    }

    @Override
    public boolean isTransferring(PeerId peer) {
        return membership
                .addressOf(peer)
                .filter(transport.transfers()::isProgressing)
                .flatMap(transport::peerAt)
                .filter(transport.voters()::believes)
                .isPresent();
    }

    @Override
    public boolean spansRegions() {
        if (!region.isEmpty() && seenChanges != membership.changes()) {
            seenChanges = membership.changes();
            List<Member> peers = membership.peers();
            spansRegions = peers.isEmpty()
                    || peers.stream()
                            .map(peer -> peer.nodeMetadata().region())
                            .anyMatch(other -> !other.isEmpty() && !other.equals(region));
        }
        return spansRegions;
    }

    @Override
    public List<PeerId> ownRegion() {
        return membership.members().values().stream()
                .filter(node -> node.member().state() == MemberState.ALIVE
                        && node.member().nodeMetadata().region().equals(region))
                .sorted(Comparator.comparing((MemberView node) -> !isVoter(node))
                        .thenComparing(node -> node.member().id()))
                .map(node -> node.member().id())
                .toList();
    }

    private boolean isVoter(MemberView node) {
        return node.member().id().equals(membership.self().id()) ? membership.isVoter() : node.isVoter();
    }
}
