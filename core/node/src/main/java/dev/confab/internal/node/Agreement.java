package dev.confab.internal.node;

import dev.confab.internal.context.NodeContext;
import dev.confab.internal.gossip.Gossip;
import dev.confab.internal.kubernetes.ContinuationCheck;
import dev.confab.internal.leader.BackgroundProposer;
import dev.confab.internal.leader.BoundsRecorder;
import dev.confab.internal.leader.CommitPublisher;
import dev.confab.internal.leader.Compactor;
import dev.confab.internal.leader.FirstCommitProposer;
import dev.confab.internal.leader.LeaderTasks;
import dev.confab.internal.leader.RulesRaiser;
import dev.confab.internal.leader.StepDownNotice;
import dev.confab.internal.leader.TickProposer;
import dev.confab.internal.local.LocalState;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.rollout.NodeAudience;
import dev.confab.internal.voters.BoundsSurvey;
import dev.confab.internal.voters.RulesUpgrade;
import dev.confab.internal.voters.VoterChangeRequests;
import dev.confab.internal.voters.VoterLifecycle;
import dev.confab.internal.voters.VoterProtocol;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** The parts of a node that vote, and that lead when it is elected. On a follower they wait for an invitation. Thread-safe. */
final class Agreement {

    final VoterLifecycle lifecycle;
    final VoterProtocol protocol;
    final VoterChangeRequests changes;
    final RulesUpgrade rulesUpgrade;
    final LeaderTasks leaderTasks;
    final StepDownNotice stepDownNotice;
    final NodeBackups backups;

    private final NodeContext context;

    Agreement(NodeContext context, LocalState local, Networking network, Random random) {
        Replica replica = context.replica();
        Gossip gossip = context.gossip();
        CompletableFuture<VoterLifecycle> voting =
                new CompletableFuture<>(); // it needs the publisher, which reports to it
        CommitPublisher publisher = new CommitPublisher(
                replica,
                gossip,
                context.threads(),
                local.clusterBinding(),
                voters -> voting.join().onVoters(voters),
                context.readiness()::fail,
                refused -> local.history().onRefused(refused.proposed(), refused.request(), refused.decision()),
                local::onLedgerSnapshot);
        gossip.viewAge().ask(publisher::confirmedNanos);
        this.context = context;
        this.lifecycle = new VoterLifecycle(
                context,
                publisher,
                new VoterChangeNotifier(context.options().node(), network.peerWatches, gossip::addressOf)::hear);
        voting.complete(lifecycle);
        local.rivalEpoch()
                .askForLeader(
                        () -> lifecycle.isVoting() && context.route().leader().isPresent());
        this.protocol = new VoterProtocol(
                context,
                lifecycle,
                () -> NodeAudience.withCandidates(
                        replica.state(), gossip.members().values()),
                member -> CopySurvey.askBackups(network.survey, member),
                System::nanoTime);
        this.changes = new VoterChangeRequests(context, protocol, random);
        this.rulesUpgrade = new RulesUpgrade(context, lifecycle, protocol, random);
        TickProposer ticks = new TickProposer(
                replica, context.clock(), new BackgroundProposer(replica, System::nanoTime, random.nextLong()));
        replica.observe(ticks);
        this.backups = new NodeBackups(
                context,
                local,
                lifecycle,
                publisher::isLeader,
                new ContinuationCheck(context, network::discovered),
                protocol.backupSurvey(),
                random);
        publisher.onFirstCommit(backups::onFirstCommit);
        BoundsSurvey bounds = new BoundsSurvey(context);
        this.leaderTasks = new LeaderTasks(
                publisher,
                new FirstCommitProposer(
                        replica, context.options().limits(), backups::origin, backups::closedEpoch, random),
                new RulesRaiser(replica, new BackgroundProposer(replica, System::nanoTime, random.nextLong())),
                ticks,
                new BoundsRecorder(
                        replica,
                        bounds.own(),
                        bounds::ask,
                        new BackgroundProposer(replica, System::nanoTime, random.nextLong()),
                        System::nanoTime),
                new Compactor(
                        local.history()::overdue, new BackgroundProposer(replica, System::nanoTime, random.nextLong())),
                lifecycle::ledger);
        this.stepDownNotice = new StepDownNotice(
                () -> context.route()
                        .leader()
                        .equals(Optional.of(context.options().node())),
                gossip::raiseIncarnation);
        context.threads().supervisor().addRepair(leaderTasks::repair);
    }

    /** Waits for the end of the loop first, however late that is: the loop may be opening a ledger. */
    void closeLedger() {
        context.threads().awaitLoop();
        Ledger own = lifecycle.ledger();
        if (own != null) {
            own.close();
        }
    }
}
