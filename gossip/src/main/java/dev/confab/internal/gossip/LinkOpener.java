package dev.confab.internal.gossip;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.gossip.transport.ConnectionState;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Opens the connections that the next commit will need, one at a time and not during an overload. Otherwise the first commit after a
 * deployment would wait for the handshakes of the whole tree. It has no timer: probes step the node often enough. Confined to the node loop.
 */
final class LinkOpener {

    /** A link is opened once two plans in a row have it, so a command that joins for a moment causes none. */
    private static final long PLAN_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A silent node is stepped once a second, so it dials at most at every second step. */
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1_500);

    /**
     * A node spreads its dials over this time multiplied by the cluster's size. After a deployment all nodes dial, and those that share a host
     * could fill its processors with TLS handshakes before any of them notices an overload.
     */
    private static final long SPREAD_NANOS_PER_MEMBER = TimeUnit.MILLISECONDS.toNanos(400);

    /** Dialling starts within 30 s of the last join, so the links are open after about two minutes. */
    private static final long SPREAD_NANOS_MAX = TimeUnit.SECONDS.toNanos(80);

    /** More joins between two plans are a deployment, which will change the tree again and needs the processors. One is always allowed. */
    private static final int JOINS_PERCENT_MAX = 2;

    private final GossipMessenger messenger;
    private final MembershipEndpoint membership;
    private final BroadcastEndpoint broadcast;
    private final Supplier<Optional<PeerId>> leader;
    private final Random random;
    private final Set<PeerId> toOpen = new LinkedHashSet<>();
    private Set<PeerId> planned = Set.of();
    private int plannedMembers;
    private long plannedNanos;
    private long nextDialNanos; // valid while toOpen is not empty

    LinkOpener(
            GossipMessenger messenger,
            MembershipEndpoint membership,
            BroadcastEndpoint broadcast,
            Supplier<Optional<PeerId>> leader,
            Random random) {
        this.messenger = messenger;
        this.membership = membership;
        this.broadcast = broadcast;
        this.leader = leader;
        this.random = random;
        this.plannedNanos = messenger.nanoTime();
    }

    /** The peers that this node is likely to send to at the next commit, by the latest plan or by the last commit. */
    Set<PeerId> links() {
        Set<PeerId> links = new LinkedHashSet<>(planned);
        links.addAll(broadcast.treeLinks());
        return links;
    }

    void onTick() {
        if (membership.isOverloaded()) {
            toOpen.clear(); // the next plan picks a new random start
            return;
        }
        long now = messenger.nanoTime();
        if (now - plannedNanos >= PLAN_INTERVAL_NANOS) {
            plannedNanos = now;
            plan();
        }
        while (!toOpen.isEmpty() && now - nextDialNanos >= 0) {
            PeerId peer = toOpen.iterator().next();
            toOpen.remove(peer);
            addressIfClosed(peer).ifPresent(address -> dial(address, now));
        }
    }

    private void dial(Address address, long nowNanos) {
        membership.connect(address);
        nextDialNanos = nowNanos + pauseNanos();
    }

    /** Updates the queue of links to open. One that failed is queued last, so that it does not hold up the others. */
    private void plan() {
        int members = membership.members().size();
        int joins = members - plannedMembers;
        plannedMembers = members;
        if (joins > 1 + members * JOINS_PERCENT_MAX / 100) {
            toOpen.clear();
            return;
        }
        Set<PeerId> before = planned;
        planned = broadcast.broadcastTree().linksOf(broadcast.self(), possibleLeaders());
        toOpen.retainAll(planned);
        if (toOpen.isEmpty()) {
            nextDialNanos = plannedNanos + random.nextLong(pauseNanos()); // jitter
        }
        planned.stream()
                .filter(peer -> before.contains(peer) && addressIfClosed(peer).isPresent())
                .forEach(toOpen::add);
    }

    private long pauseNanos() {
        long spreadNanos = Math.min(SPREAD_NANOS_MAX, broadcast.broadcastTree().size() * SPREAD_NANOS_PER_MEMBER);
        return Math.max(PAUSE_NANOS_MIN, spreadNanos / Math.max(1, planned.size()));
    }

    /** Only a node's own probes and answers say that it votes, so in a large cluster a new node knows the leader long before the voters. */
    private Set<PeerId> possibleLeaders() {
        Set<PeerId> leaders = new LinkedHashSet<>();
        leader.get().ifPresent(leaders::add);
        if (membership.isVoter()) {
            leaders.add(broadcast.self());
        }
        membership.members().values().stream()
                .filter(MemberView::isVoter)
                .forEach(voter -> leaders.add(voter.member().id()));
        return leaders;
    }

    private Optional<Address> addressIfClosed(PeerId peer) {
        return Optional.ofNullable(membership.members().get(peer))
                .filter(row -> !row.member().state().isGone())
                .flatMap(row -> membership.addressOf(peer))
                .filter(address -> messenger.transport().state(address) == ConnectionState.DISCONNECTED);
    }
}
