package dev.confab.internal.node;

import dev.confab.gossip.PeerChange;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.context.PeerProgress;
import dev.confab.internal.gossip.GossipListener;
import dev.confab.internal.gossip.membership.FormationOutcome;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.transport.Hello;
import dev.confab.internal.gossip.transport.PeerIdentity;
import dev.confab.internal.health.ConnectionMonitor;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.local.PeerRejections;
import dev.confab.internal.local.Readiness;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.ReleasedText;
import dev.confab.internal.voters.VoterLifecycle;
import dev.confab.internal.watch.ListenerRegistry;
import dev.confab.runtime.PeerEvent;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Who on this node hears of what the gossip has to tell. Called on the node loop.
 *
 * @param voterLifecycle is there when the gossip is opened, and not before
 */
record GossipEvents(
        NodeOptions options,
        ListenerRegistry<PeerEvent> watches,
        PeerProgress peerProgress,
        ConnectionMonitor connection,
        PeerRejections peerRejections,
        Readiness readiness,
        Supplier<VoterLifecycle> voterLifecycle,
        Supplier<Optional<PeerId>> knownLeader,
        CompletableFuture<Void> firstPeer,
        Runnable wakeLoop)
        implements GossipListener {

    private static final Log log = Log.of(GossipEvents.class);

    private static final String ADVICE_FOR_PODS =
            "; they never merge and their values may differ. Choose the one to keep, export what you need from the other, then"
                    + " delete all its pods at once; status() of a pod names the voters of its cluster";

    @Override
    public void onFormation(FormationOutcome outcome) {
        voterLifecycle.get().onFormed(outcome);
    }

    @Override
    public boolean isVoter() {
        return voterLifecycle.get().isVoting();
    }

    @Override
    public boolean isSeed(Address address) {
        return options.seeds().stream().anyMatch(seed -> seed.address().equals(address));
    }

    @Override
    public List<PeerId> voters() {
        Ledger own = voterLifecycle.get().ledger();
        return own == null ? List.of() : own.voters().votingNodes();
    }

    @Override
    public Optional<PeerId> leader() {
        return knownLeader.get();
    }

    @Override
    public void onPeer(PeerChange change, Member peer) {
        firstPeer.complete(null);
        watches.tell(new PeerEvent(change, peer.id().name(), peer.address().toString()));
    }

    @Override
    public void onHeard(Hello from, Head head) {
        boolean isNews = peerProgress.heard(from, head);
        boolean mayChangeConnection = connection.heard();
        if (isNews || mayChangeConnection) {
            wakeLoop.run(); // no step follows a routine probe by itself
        }
    }

    @Override
    public void onClash(PeerId peer, Head theirs, Head ours) {
        log.error(
                "[{}] the history of {} at {} contradicts this node's at {}; nothing was merged. Compare the heads of"
                        + " the voters and replace the copy that differs from their majority",
                options.node(),
                peer,
                theirs,
                ours);
    }

    @Override
    public void onTwin(Hello earlier) {
        voterLifecycle.get().leave();
        readiness.fail("a node named " + earlier.node() + " was there before, at " + earlier.advertised()
                + "; this one came later and takes no part: give each node its own name and start it again");
    }

    @Override
    public void onRefused(Address by, String reason) {
        if (!options.isReplaceable() || !ReleasedText.TWO_CLUSTERS.isIn(reason)) {
            peerRejections.heard(reason);
            return;
        }
        reportTwoClusters(PeerIdentity.withoutAdvice(reason));
    }

    @Override
    public void onRival(Hello peer, Head theirs, Head ours) {
        reportTwoClusters("two clusters have this name, as after pods started on a copy of the backups: node "
                + peer.node() + " at " + peer.advertised() + " is in epoch " + theirs.epoch() + ", this node in "
                + ours.epoch());
    }

    private void reportTwoClusters(String finding) {
        String problem = finding + ADVICE_FOR_PODS;
        if (peerRejections
                .standing()
                .filter(last -> last.endsWith(ADVICE_FOR_PODS))
                .isEmpty()) {
            log.error("[{}] {}", options.node(), problem);
        }
        peerRejections.heard(problem);
    }
}
