package dev.confab.internal.gossip;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.gossip.transport.ConnectionFailures;
import dev.confab.internal.gossip.transport.ConnectionState;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Probes a voter out of turn while this node cannot connect to living peers. Its regular probes are then slow and mostly unanswered, so
 * nothing would confirm its view, although it reaches the voters. It uses only open connections, so it costs the voters no handshake.
 * Confined to the node loop.
 */
final class VoterProbes {

    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final GossipMessenger messenger;
    private final MembershipEndpoint membership;
    private final Random random;
    private long checkedNanos;

    VoterProbes(GossipMessenger messenger, MembershipEndpoint membership, Random random) {
        this.messenger = messenger;
        this.membership = membership;
        this.random = random;
        this.checkedNanos = messenger.nanoTime();
    }

    void onTick() {
        if (messenger.nanoTime() - checkedNanos < PERIOD_NANOS) {
            return;
        }
        checkedNanos = messenger.nanoTime();
        List<Address> voters = missesLinks() && !membership.isOverloaded() ? connectedVoters() : List.of();
        if (!voters.isEmpty()) {
            membership.probeForView(voters.get(random.nextInt(voters.size())));
        }
    }

    private boolean missesLinks() {
        Set<Address> unreached = ConnectionFailures.unreachedBy(messenger.transport());
        return !unreached.isEmpty() && membership.peers().stream().anyMatch(peer -> unreached.contains(peer.address()));
    }

    private List<Address> connectedVoters() {
        return membership.members().values().stream()
                .filter(MemberView::isVoter)
                .map(row -> row.member().address())
                .filter(address -> messenger.transport().state(address) == ConnectionState.CONNECTED)
                .toList();
    }
}
