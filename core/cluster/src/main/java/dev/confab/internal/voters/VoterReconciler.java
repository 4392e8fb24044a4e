package dev.confab.internal.voters;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.raft.NotLeaderException;
import dev.confab.internal.raft.TimeoutScale;
import dev.confab.internal.raft.VoterChange;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.raft.Voters;
import dev.confab.internal.text.Log;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where the leader's node carries out what the {@link VoterPolicy} decides, one step at a time, and what operators and
 * leaving voters ask for. What it knows is gone with the leadership; the next leader decides from what is so then.
 * Confined to the node loop.
 */
final class VoterReconciler {

    /** How long one step may take to be confirmed. Scaled, except for a handover, during which the leader takes no writes. */
    static final Duration STEP_MAX = Duration.ofSeconds(10);

    /** A leader without backups keeps the leadership for so long: the one before it may still be closing. */
    static final Duration HANDOVER_DELAY = Duration.ofSeconds(3);

    private static final Log log = Log.of(VoterReconciler.class);
    private static final long NOT_LEADING = 0;
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long INVITE_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Supplier<VoterId> self;
    private final Location location;
    private final Supplier<VoterPolicy> policy;
    private final Supplier<ShrinkPolicy> shrinkPolicy;
    private final Predicate<VoterId> isSeed;
    private final Supplier<List<VoterPolicy.Peer>> otherNodes;
    private final Supplier<Set<PeerId>> inRollouts;
    private final BiFunction<VoterId, Voters, CompletableFuture<Optional<String>>> invite;
    private final Function<PeerId, Optional<String>> certificateObjection;
    private final Supplier<PinnedVoters.Pins> pinned;
    private final VoterShortage shortage;
    private final VoterSpread spread;
    private final BackupSurvey backups;
    private final ClosingReconciler closingReconciler;
    private final Executor loop;
    private final PendingVoterChanges waiting;
    private final Duration stepMax;
    private final CandidateBackoff candidateBackoff = new CandidateBackoff();
    private final CatchUpTimer catchUpTimer = new CatchUpTimer();
    private final StableVotersTimer unchanged = new StableVotersTimer();
    private @Nullable CompletableFuture<?> step;
    private CompletableFuture<Void> stepAbandoned = new CompletableFuture<>();
    private long term = NOT_LEADING;
    private long stepBegunNanos;
    private long nextLookNanos = Long.MIN_VALUE;
    private long nextInviteNanos = Long.MIN_VALUE;

    /**
     * @param location this node's
     * @param policy decides, by what is known of the cluster by now
     * @param inRollouts the nodes that have candidates of a rollout
     * @param invite asks a node to listen to these voters; a future of why it cannot, absent where it does
     * @param certificateObjection why a node's certificate keeps it from voting; empty if it does not
     * @param loop the node loop, to which the outcomes of steps come back
     */
    VoterReconciler(
            Supplier<VoterId> self,
            Location location,
            Supplier<VoterPolicy> policy,
            Supplier<ShrinkPolicy> shrinkPolicy,
            Predicate<VoterId> isSeed,
            Supplier<List<VoterPolicy.Peer>> otherNodes,
            Supplier<Set<PeerId>> inRollouts,
            BiFunction<VoterId, Voters, CompletableFuture<Optional<String>>> invite,
            Function<PeerId, Optional<String>> certificateObjection,
            Supplier<PinnedVoters.Pins> pinned,
            VoterShortage shortage,
            VoterSpread spread,
            BackupSurvey backups,
            ClosingReconciler closingReconciler,
            Executor loop,
            TimeoutScale scale) {
        this.self = self;
        this.location = location;
        this.policy = policy;
        this.shrinkPolicy = shrinkPolicy;
        this.isSeed = isSeed;
        this.otherNodes = otherNodes;
        this.inRollouts = inRollouts;
        this.invite = invite;
        this.certificateObjection = certificateObjection;
        this.pinned = pinned;
        this.shortage = shortage;
        this.spread = spread;
        this.backups = backups;
        this.closingReconciler = closingReconciler;
        this.loop = loop;
        this.waiting = new PendingVoterChanges(scale);
        this.stepMax = scale.apply(STEP_MAX);
    }

    void onTick(Ledger ledger, long nowNanos) {
        long led = ledger.isLeader() ? ledger.term() : NOT_LEADING;
        if (led == NOT_LEADING || term != NOT_LEADING && term != led) { // it may have led twice since the last tick
            end();
        }
        if (led == NOT_LEADING || closingReconciler.isStopped()) {
            return;
        }
        if (step == null || step.isDone() || term != led) {
            stepBegunNanos = nowNanos;
        } else if (nowNanos - stepBegunNanos > 3 * stepMax.toNanos()) {
            step.cancel(false); // far past its own deadlines: an Error has lost its outcome
        }
        boolean isDue = term != led || nowNanos - nextLookNanos >= 0;
        term = led;
        if (!isDue || step != null && !step.isDone()) {
            return;
        }
        boolean hasFailed = step != null && step.isCompletedExceptionally();
        step = null;
        Voters voters = ledger.voters();
        closingReconciler.releaseNonMembers(voters);
        boolean isAnyClosing = closingReconciler.isNeeded(voters);
        ShrinkPolicy shrink = shrinkPolicy.get();
        boolean isHurried = isAnyClosing
                || waiting.all(VoterChangeRequest.Kind.RELEASE).stream().anyMatch(shrink.closed()::contains);
        nextLookNanos = nowNanos + (hasFailed && !isHurried ? PAUSE_NANOS : LOOK_NANOS);
        if (hasFailed) {
            return;
        }
        waiting.settle(voters, nowNanos);
        VoterPolicy.Situation situation = situation(ledger, voters, shrink.closed(), nowNanos);
        if (isAnyClosing && backups.isPending(nowNanos)) {
            return;
        } else if (isAnyClosing) {
            spread.postpone();
            step = closingReconciler
                    .step(ledger, policy.get().target(), situation)
                    .thenAcceptAsync(this::skipPauseIf, loop);
            return;
        }
        if (!shrink.needsOtherLeader(situation) && !removeClosed(ledger, shrink, situation, nowNanos)) {
            reconcile(ledger, situation, nowNanos);
        }
    }

    /** Returns whether it has begun to remove a voter that would take the majority with it. */
    private boolean removeClosed(Ledger ledger, ShrinkPolicy shrink, VoterPolicy.Situation situation, long nowNanos) {
        boolean isReplacing = situation.voters().learners().findAny().isPresent()
                || (!situation.leaving().isEmpty()
                        && policy.get().next(situation).isPresent());
        VoterId closed = shrink.next(situation, isReplacing).orElse(null);
        if (closed == null) {
            return false;
        }
        log.warn(
                "[{}] removes {} from the voters {} to keep a majority, since it is no seed and has closed; the cluster tolerates fewer failures until enough nodes with a data directory run again",
                situation.self().node(),
                closed.node(),
                situation.voters().votingNodes());
        take(ledger, situation, new VoterChange.Remove(closed), nowNanos);
        return true;
    }

    private void reconcile(Ledger ledger, VoterPolicy.Situation situation, long nowNanos) {
        Voters voters = situation.voters();
        shortage.check(policy.get(), situation, nowNanos);
        VoterId better = VoterPolicy.leaderWithBackups(situation).orElse(null);
        Optional<VoterChange> next =
                policy.get().next(better == null ? situation : situation.withRequests(Set.of(), Set.of(better)));
        if (better != null
                && voters.isVoting(better)
                && !candidateBackoff.isNow(better, nowNanos)
                && next.isEmpty()
                && situation.unchanged().compareTo(HANDOVER_DELAY) >= 0) {
            log.info("[{}] has no backups, so it lets {} lead", situation.self().node(), better.node());
            candidateBackoff.refused(better, nowNanos); // in case it fails: no writes are taken meanwhile
            step = ledger.handOver(better::equals, ClosingReconciler.HANDOVER_MAX);
            return;
        }
        VoteMove move = spread.next(situation, next.isEmpty(), nowNanos).orElse(null);
        if (move != null && move.from().equals(situation.self())) {
            spread.postpone(); // a leader cannot remove itself, so the next one makes the move
            step = ledger.handOver(
                    voter -> !situation.hasCandidates(voter) && !situation.lacksBackups(voter),
                    ClosingReconciler.HANDOVER_MAX);
            return;
        } else if (move != null) {
            next = move.next(situation, policy.get().patience());
        }
        if (next.isPresent()) {
            next.map(VoterChange::id).filter(situation.late()::contains).ifPresent(id -> giveUp(id, nowNanos));
            take(ledger, situation, next.get(), nowNanos);
        } else if (voters.isConfirmed()) {
            rest(voters, nowNanos);
            nextLookNanos = nowNanos + (waiting.isEmpty() ? PAUSE_NANOS : LOOK_NANOS);
        }
    }

    /** Closing nodes have little time, so one step follows the other without a pause. */
    private void skipPauseIf(boolean hasProgressed) {
        nextLookNanos -= hasProgressed ? LOOK_NANOS : 0;
    }

    /** As {@link ClosingReconciler#onClosing}. */
    boolean onClosing(Ledger ledger, VoterId id, boolean isUrgent, long nowNanos) {
        if (!closingReconciler.isClosing(id)) {
            nextLookNanos = nowNanos;
        }
        return closingReconciler.onClosing(id, isUrgent, ledger.voters());
    }

    /** Begins no more steps. */
    void stop() {
        closingReconciler.stop();
    }

    /** How long from now it has nothing to do, if the leader stays. */
    long nanosUntilDue(long nowNanos) {
        if (term == NOT_LEADING || closingReconciler.isStopped()) {
            return Steppable.NEVER;
        }
        return step == null ? nextLookNanos - nowNanos : 0;
    }

    /** Carries out a request. The future fails with an exception that says why it cannot be. */
    CompletableFuture<Void> carryOut(Ledger ledger, VoterChangeRequest request, long nowNanos) {
        if (!ledger.isLeader()) {
            return CompletableFuture.failedFuture(
                    new NotLeaderException(ledger.leader().orElse(null)));
        }
        Voters voters = ledger.voters();
        return switch (request.kind()) {
            case PROMOTE -> promote(voters, request.node(), nowNanos);
            case RELEASE -> release(voters, request.node(), nowNanos);
            case DEMOTE -> demote(ledger, voters, request.node(), nowNanos);
            case LEAD ->
                request.node().equals(self.get().node())
                        ? CompletableFuture.completedFuture(null)
                        : lead(ledger, voters, request.node());
        };
    }

    private CompletableFuture<Void> promote(Voters voters, PeerId node, long nowNanos) {
        Optional<VoterId> id = otherNodes.get().stream()
                .filter(peer -> peer.id().node().equals(node) && peer.isThere())
                .map(VoterPolicy.Peer::id)
                .findFirst();
        if (node.equals(self.get().node()) || id.filter(voters::isVoting).isPresent()) {
            return CompletableFuture.completedFuture(null);
        }
        Optional<String> objection = certificateObjection.apply(node);
        if (objection.isPresent()) {
            return refused("node " + node + " cannot vote: " + objection.get());
        }
        if (inRollouts.get().contains(node)) {
            return refused("node " + node
                    + " has the candidates of a rollout, so it gets no vote; promote or abort that first");
        }
        id.ifPresent(candidateBackoff::forgive);
        return id.map(known -> await(VoterChangeRequest.Kind.PROMOTE, known, nowNanos))
                .orElseGet(() -> refused(
                        "node " + node + " is not reachable, not known yet, an agent, or of a release that does not"
                                + " support the cluster's rules, so it cannot become a voter"));
    }

    private CompletableFuture<Void> release(Voters voters, PeerId node, long nowNanos) {
        if (node.equals(self.get().node())) {
            return refusedToLeader(node);
        }
        return voting(voters, node)
                .map(id -> await(VoterChangeRequest.Kind.RELEASE, id, nowNanos))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<Void> demote(Ledger ledger, Voters voters, PeerId node, long nowNanos) {
        if (node.equals(self.get().node())) {
            return refusedToLeader(node);
        }
        Optional<VoterId> id = voting(voters, node);
        if (id.isPresent() && isNeededByRollout(voters, node)) {
            return refused("without node " + node
                    + " half of the voters would have the candidates of a rollout; promote or abort that first");
        }
        id.ifPresent(known -> candidateBackoff.pass(known, nowNanos));
        return id.<CompletableFuture<Void>>map(known ->
                        ledger.change(new VoterChange.Remove(known), stepMax).thenAccept(now -> {}))
                .orElseGet(() -> refused("node " + node + " is no voter; the voters are " + voters.voting()));
    }

    private boolean isNeededByRollout(Voters voters, PeerId voter) {
        Set<PeerId> atRisk = inRollouts.get();
        List<PeerId> others = voters.votingNodes().stream()
                .filter(node -> !node.equals(voter))
                .toList();
        return 2 * others.stream().filter(atRisk::contains).count() >= others.size();
    }

    private static CompletableFuture<Void> lead(Ledger ledger, Voters voters, PeerId node) {
        Predicate<VoterId> isHeir = id -> id.node().equals(node);
        if (voting(voters, node).isEmpty()) {
            return refused("node " + node + " is no voter; the voters are " + voters.voting());
        }
        return ledger.handOver(isHeir, STEP_MAX)
                .thenCompose(isDone -> isDone
                        ? CompletableFuture.completedFuture(null)
                        : refused("node " + node + " did not take over within " + STEP_MAX
                                + "; see who leads, and ask again"));
    }

    private static Optional<VoterId> voting(Voters voters, PeerId node) {
        return voters.voting().stream().filter(id -> id.node().equals(node)).findFirst();
    }

    private CompletableFuture<Void> await(VoterChangeRequest.Kind kind, VoterId id, long nowNanos) {
        nextLookNanos = nowNanos;
        return waiting.add(kind, id, nowNanos);
    }

    private static CompletableFuture<Void> refusedToLeader(PeerId node) {
        return refused("node " + node + " leads, and a leader keeps its vote: let another lead first");
    }

    private static CompletableFuture<Void> refused(String why) {
        return CompletableFuture.failedFuture(new IllegalStateException(why));
    }

    /** Runs that action between two changes of the voters: after the one that is under way, and before the next. */
    <T> CompletableFuture<T> whileVotersStay(Ledger ledger, Supplier<CompletableFuture<T>> action) {
        CompletableFuture<?> before = step;
        if (before != null && !before.isDone()) {
            return CompletableFuture.anyOf(before, stepAbandoned)
                    .handle((done, failure) -> done)
                    .thenComposeAsync(done -> whileVotersStay(ledger, action), loop);
        }
        if (!ledger.isLeader() || !ledger.voters().isConfirmed()) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("the voters or the leader are changing; ask again in a moment"));
        }
        CompletableFuture<T> begun = action.get();
        step = begun.handle((done, failure) -> done);
        return begun;
    }

    /** The leadership is over. A step that was under way may never be done: its deadline ended with the engine. */
    void end() {
        term = NOT_LEADING;
        if (step != null) {
            step = null;
            stepAbandoned.complete(null);
            stepAbandoned = new CompletableFuture<>();
        }
        candidateBackoff.clear();
        catchUpTimer.clear();
        unchanged.clear();
        shortage.clear();
        spread.clear();
        closingReconciler.clear();
        waiting.failAll("the leadership was lost meanwhile; ask again");
    }

    private VoterPolicy.Situation situation(Ledger ledger, Voters voters, Set<VoterId> closed, long nowNanos) {
        List<VoterPolicy.Peer> others = otherNodes.get();
        candidateBackoff.keep(others.stream().map(VoterPolicy.Peer::id).collect(Collectors.toSet()), nowNanos);
        Set<VoterId> caughtUp = Set.copyOf(ledger.caughtUp());
        catchUpTimer.look(voters, caughtUp, nowNanos);
        List<VoterPolicy.Peer> peers = others.stream()
                .map(peer -> candidateBackoff.isNow(peer.id(), nowNanos) || closed.contains(peer.id())
                        ? peer.unwilling()
                        : peer)
                .toList();
        List<VoterId> membersFirst = peers.stream()
                .filter(VoterPolicy.Peer::isThere)
                .map(VoterPolicy.Peer::id)
                .sorted(Comparator.comparing(id -> !voters.isMember(id)))
                .toList();
        return new VoterPolicy.Situation(
                self.get(),
                voters,
                unchanged.look(voters.voting(), nowNanos),
                caughtUp,
                catchUpTimer.late(nowNanos),
                peers,
                waiting.all(VoterChangeRequest.Kind.RELEASE),
                waiting.all(VoterChangeRequest.Kind.PROMOTE),
                inRollouts.get(),
                pinned.get(),
                location,
                backups.update(self.get(), membersFirst, nowNanos),
                Stream.concat(Stream.of(self.get()), peers.stream().map(VoterPolicy.Peer::id))
                        .filter(isSeed)
                        .collect(Collectors.toSet()));
    }

    private void giveUp(VoterId late, long nowNanos) {
        candidateBackoff.pass(late, nowNanos);
        log.info(
                "[{}] {} has not caught up for {}, another is to vote",
                self.get().node(),
                late,
                CatchUpTimer.TIME_MAX);
    }

    private void take(Ledger ledger, VoterPolicy.Situation situation, VoterChange change, long nowNanos) {
        Voters voters = situation.voters();
        log.debug("[{}] {}, the voters are {}", self.get().node(), change, voters.voting());
        step = change instanceof VoterChange.Add
                ? invited(change.id(), voters, nowNanos)
                        .thenCompose(isComing ->
                                isComing ? add(ledger, situation, change) : CompletableFuture.completedFuture(voters))
                : ledger.change(change, stepMax);
        step.whenComplete((now, failure) -> {
            if (failure != null) {
                log.info(
                        "[{}] {} failed: {}; the leader tries again", self.get().node(), change, failure.getMessage());
            }
        });
    }

    private CompletableFuture<Voters> add(Ledger ledger, VoterPolicy.Situation situation, VoterChange add) {
        return closingReconciler
                .withdrawCandidates(add.id(), situation)
                .thenCompose(done -> ledger.change(add, stepMax));
    }

    private CompletableFuture<Boolean> invited(VoterId id, Voters voters, long nowNanos) {
        return invite.apply(id, voters)
                .exceptionally(failure -> Optional.of("it did not answer: " + failure.getMessage()))
                .thenApplyAsync(objection -> isWilling(id, voters, objection, nowNanos), loop);
    }

    /** One that has its seat is asked again and again, also while it is started anew; that is not counted. */
    private boolean isWilling(VoterId id, Voters voters, Optional<String> objection, long nowNanos) {
        shortage.onInvited(id, objection);
        objection.ifPresent(why -> {
            if (!voters.isMember(id)) {
                candidateBackoff.refused(id, nowNanos);
            }
            log.debug("[{}] {} does not become a voter: {}", self.get().node(), id, why);
            waiting.fail(id, "node " + id.node() + " cannot vote: " + why);
        });
        if (objection.isEmpty()) {
            candidateBackoff.forgive(id);
        }
        return objection.isEmpty();
    }

    /** Nothing to do, or a newcomer to wait for, which may have been started again since it was invited. */
    private void rest(Voters voters, long nowNanos) {
        Optional<VoterId> newcomer = voters.learners().findFirst();
        if (newcomer.isEmpty()) {
            waiting.endReleases();
        } else if (nextInviteNanos == Long.MIN_VALUE || nowNanos - nextInviteNanos >= 0) {
            nextInviteNanos = nowNanos + INVITE_AGAIN_NANOS;
            step = invited(newcomer.get(), voters, nowNanos);
        }
    }
}
