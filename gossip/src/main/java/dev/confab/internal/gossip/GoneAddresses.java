package dev.confab.internal.gossip;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.gossip.broadcast.EntryLog;
import dev.confab.internal.text.Log;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Tells the transport not to keep dialling members that have been gone for a while. Each of their rare probes then costs one attempt.
 * If a stranger answers at such an address, as when a pod of another cluster has got it, the address is forgotten: further attempts would
 * be a problem in the status of both clusters.
 *
 * <p>A node does either only while a leader confirms its view. In a partition at least one side has no leader, so that side keeps dialling,
 * and the other dials back as soon as it is reached. Confined to the node loop.
 */
final class GoneAddresses {

    /** A member must be gone for longer than this, and the view must be younger: so it was confirmed after the member went. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final Log log = Log.of(GoneAddresses.class);

    private final GossipMessenger messenger;
    private final MembershipEndpoint membership;
    private final ViewAge viewAge;
    private final EntryLog entries;
    private final GossipListener listener;
    private Set<Address> reported = Set.of();
    private long checkedNanos;

    GoneAddresses(
            GossipMessenger messenger,
            MembershipEndpoint membership,
            ViewAge viewAge,
            EntryLog entries,
            GossipListener listener) {
        this.messenger = messenger;
        this.membership = membership;
        this.viewAge = viewAge;
        this.entries = entries;
        this.listener = listener;
        this.checkedNanos = messenger.nanoTime();
    }

    void onTick() {
        messenger
                .transport()
                .failures()
                .ifPresent(failures -> failures.takeRejecting().forEach(this::forget));
        long now = messenger.nanoTime();
        if (now - checkedNanos < PERIOD_NANOS) {
            return;
        }
        checkedNanos = now;
        Set<Address> gone = viewAgeNanos(now) < PATIENCE_NANOS ? gone(now) : Set.of();
        if (!gone.equals(reported)) {
            reported = gone;
            messenger.transport().dialOnDemand(gone);
        }
    }

    /**
     * Forgets an address at which this node was rejected, unless a node of this cluster should be there.
     *
     * @return whether the address is forgotten, so that the rejection is no problem
     */
    boolean forget(Address address) {
        boolean isForgotten = !listener.isSeed(address)
                && !mayBeOfVoter(address)
                && isViewConfirmedWithout(address)
                && membership.forget(address);
        if (isForgotten) {
            log.info(
                    "[{}] forgets the address {}: no node of this cluster has it any more",
                    membership.self().id(),
                    address);
            messenger.transport().disconnect(address);
        }
        return isForgotten;
    }

    /** A voter that is not in the table may be at any address that the disk names. */
    private boolean mayBeOfVoter(Address address) {
        return listener.voters().stream()
                .anyMatch(voter ->
                        membership.addressOf(voter).map(address::equals).orElse(true));
    }

    /** Whether a leader has confirmed the view after the members at that address went. Otherwise the fault may be this node's own. */
    private boolean isViewConfirmedWithout(Address address) {
        long now = messenger.nanoTime();
        long ageNanos = viewAgeNanos(now);
        return ageNanos < PATIENCE_NANOS
                && membership.members().values().stream()
                        .filter(row -> row.member().address().equals(address))
                        .allMatch(row -> ageNanos < now - row.goneNanos());
    }

    private long viewAgeNanos(long nowNanos) {
        return viewAge.unconfirmedNanos(entries.head().epoch(), nowNanos).orElse(Long.MAX_VALUE);
    }

    private Set<Address> gone(long nowNanos) {
        Set<Address> gone = membership.members().values().stream()
                .filter(row -> row.member().state().isGone() && nowNanos - row.goneNanos() >= PATIENCE_NANOS)
                .map(row -> row.member().address())
                .collect(Collectors.toCollection(HashSet::new));
        if (!gone.isEmpty()) { // a new pod may have got the address of an old one
            membership.peers().forEach(peer -> gone.remove(peer.address()));
        }
        return gone;
    }
}
