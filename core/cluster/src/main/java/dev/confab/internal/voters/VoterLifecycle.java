package dev.confab.internal.voters;

import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.backup.ClosedEpoch;
import dev.confab.internal.context.NodeContext;
import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.gossip.membership.FormationOutcome;
import dev.confab.internal.gossip.membership.FoundingRecord;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.leader.CommitPublisher;
import dev.confab.internal.local.DataDirectory;
import dev.confab.internal.local.Identity;
import dev.confab.internal.local.PreparedEpoch;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.raft.Voters;
import dev.confab.internal.state.ClusterSettings;
import dev.confab.internal.state.Continuations;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.ReleasedText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a node is in its cluster: a member of the group that agrees, which has a ledger, or a plain node. A founder is one from
 * the beginning; others when the leader invites them, and all until they hear that their seat went to another. Confined to the
 * node loop, but for {@link #ledger}, {@link #isVoting}, {@link #notice} and {@link #diskFailure}.
 */
public final class VoterLifecycle implements VoterLookup.Part, Steppable {

    private static final Log log = Log.of(VoterLifecycle.class);

    private final NodeContext context;
    private final CommitPublisher commitPublisher;
    private final Consumer<Voters> voterListener;
    private final VoteAdvice voteAdvice;
    private final LocalLedger own;
    private final FoundingExecutor founding;
    private final ReleaseCheck releaseCheck;
    private final BlockedVoter blockedVoter;
    private final PreparedEpoch prepared;
    private boolean wasOutdated;
    private volatile @Nullable String notice;
    private volatile Supplier<Optional<String>> shortage = Optional::empty;

    public VoterLifecycle(NodeContext context, CommitPublisher commitPublisher, Consumer<Voters> voterListener) {
        this.context = context;
        this.commitPublisher = commitPublisher;
        this.voterListener = voterListener;
        this.voteAdvice = new VoteAdvice(context);
        this.own = new LocalLedger(context, commitPublisher);
        context.threads().supervisor().addRepair(own::connect);
        this.founding = new FoundingExecutor(context, own, this::startVoting);
        this.releaseCheck = new ReleaseCheck(context.replica(), context.peerProgress());
        this.blockedVoter = new BlockedVoter(context.options().node(), this::askWhoVotes);
        this.prepared = PreparedEpoch.in(context.directory());
        DataDirectory directory = context.directory();
        if (directory != null && directory.failure().isPresent()) {
            directory.change(identity -> identity, context.threads(), () -> {}); // until the disk takes writes again
        }
    }

    /** The ledger of a node that is in the group; null on any other. Thread-safe. */
    @Override
    public @Nullable Ledger ledger() {
        return own.get();
    }

    /** This node with its disk, as the other voters count it. The nonce changes when a founding is abandoned. Thread-safe. */
    public VoterId self() {
        return own.self();
    }

    /** Whether this node votes. Thread-safe. */
    public boolean isVoting() {
        return own.isVoting();
    }

    /** The epoch in which this node's own files vote. */
    long epochOfVoters() {
        return context.epochOfVoters();
    }

    /**
     * What an operator must know of this node's place in the cluster; absent where it is as configured. Thread-safe.
     */
    public Optional<String> notice() {
        return releaseCheck.notice().or(() -> Optional.ofNullable(notice)).or(this::diskFailure);
    }

    /** What is wrong with the disk under this node's ledger and identity; absent while nothing is. Thread-safe. */
    public Optional<String> diskFailure() {
        DataDirectory directory = context.directory();
        return own.failure().or(() -> directory == null ? Optional.empty() : directory.failure());
    }

    /** Says that the voters count on this node, whose certificate keeps it from voting. Thread-safe. */
    public Optional<String> blockedVoter() {
        return certificateObjection()
                .filter(why -> blockedVoter.isStillListedAsVoter())
                .map(why -> "the cluster lacks this node's vote: to vote, " + why);
    }

    private Optional<String> certificateObjection() {
        return context.transport().voters().objectionToOwn(context.transport().certificate());
    }

    private CompletableFuture<List<String>> askWhoVotes() {
        return VoterSurvey.whoVotes(
                context.transport(),
                context.gossip().voterCandidates().stream().map(Member::address).toList());
    }

    public void onFormed(FormationOutcome outcome) {
        founding.onOutcome(outcome);
    }

    /**
     * Says that this founder's vote is missing because its disk was emptied; absent as soon as it votes again, or another in its place.
     * Thread-safe.
     */
    public Optional<String> missingVote() {
        return founding.missingVote();
    }

    /** On the leader: says that there are fewer voters than wanted, or badly placed ones, although nodes could vote. Thread-safe. */
    public Optional<String> shortage() {
        return shortage.get();
    }

    void reportShortage(Supplier<Optional<String>> text) {
        shortage = text;
    }

    private void startVoting(FoundingRecord record) {
        if (releaseCheck.isOutdated() || isEpochClosed()) {
            return;
        }
        DataDirectory directory = context.directory();
        if (directory != null && (epochOfVoters() == Identity.ASIDE || epoch() > epochOfVoters())) {
            stepAside(directory);
            return;
        }
        if (directory != null && directory.hasLostItsLedger()) {
            say("this node was a voter, but the files in " + directory.ledger()
                    + " are gone, and with them what it acknowledged, so it"
                    + " follows without a vote; put them back, or " + renewal());
            return;
        }
        if (!prepared.wasStarted() && epoch() == 0) {
            context.readiness()
                    .fail("the copy that a restore or a recovery has put into its data directory is gone, and no other"
                            + " may take its place; restore into an empty directory, or recover on another node");
            return;
        }
        Optional<String> newer = directory == null ? Optional.empty() : directory.newerLedger();
        if (newer.isPresent()) {
            say("this node reads and follows, and does not vote: " + newer.get());
            return;
        }
        if (certificateObjection().isPresent()) {
            withholdVote();
            return;
        }
        List<VoterId> founders = VoterId.founders(record);
        context.readiness().waitsFor(() -> WaitReason.ofVoter(ledger(), diskFailure()));
        own.open(founders, record, voters -> {
            onVoters(voters);
            leaveIfAnothers(voters);
        });
    }

    /** A last voter that returns must win the claim like any other pod, since one of those may have continued the cluster. */
    private boolean isEpochClosed() {
        DataDirectory directory = context.directory();
        boolean isClosed = directory != null
                && directory
                        .closedFile()
                        .get()
                        .filter(closed ->
                                closed.clusterId().equals(directory.identity().clusterId()))
                        .map(ClosedEpoch::head)
                        .filter(end -> end.epoch().counter() == epochOfVoters()
                                && !end.isBehind(context.replica().state().head()))
                        .isPresent();
        if (isClosed && (!context.options().isReplaceable() || context.options().backups() == null)) {
            log.warn(
                    "[{}] closed its cluster with the options founders and backups, and now votes without them; if another pod has continued from those backups, stop this one",
                    self().node());
            return false;
        }
        return isClosed;
    }

    private void withholdVote() {
        leave();
        blockedVoter.begin(System.nanoTime());
        certificateObjection()
                .ifPresent(why -> log.warn(
                        "[{}] follows without a vote, as an application should; if it is meant to vote, {}",
                        self().node(),
                        why));
    }

    /** A renewal may change the name of this node's certificate, either way. */
    private void checkCertificate(DataDirectory directory) {
        FoundingRecord record = directory.identity().founding();
        boolean mayVote = certificateObjection().isEmpty();
        if (!mayVote && ledger() != null) {
            withholdVote();
        } else if (mayVote && blockedVoter.isStillListedAsVoter() && !own.isClosing() && record != null) {
            blockedVoter.end();
            if (ledger() == null) {
                startVoting(record);
            }
        }
        blockedVoter.onTick(System.nanoTime());
    }

    /**
     * Files of another disk in this directory: what they promised is not this voter's word. Those of a guest that was
     * never told of its seat name nobody with this node's name.
     */
    private void leaveIfAnothers(Voters voters) {
        boolean isAnothers = ledger() != null
                && voters.index() == 0
                && !voters.isMember(self())
                && voters.seats().stream().anyMatch(seat -> seat.id().node().equals(self().node()));
        if (isAnothers) {
            leave();
            context.readiness()
                    .fail("its ledger is of another disk than its identity, " + voters.voting()
                            + " vote there and this is " + self()
                            + "; it writes nothing and does not vote. Restore its data directory whole from one copy, or move"
                            + " it away to start this node as a new one");
        }
    }

    /**
     * The leader wants this node in the group: it opens a ledger and listens to the voters until it is made a member.
     *
     * @param epochOfThem in which they vote: what was agreed on in another is no business of theirs
     * @return why it cannot; absent where it does
     */
    Optional<String> invite(long epochOfThem, Voters voters) {
        Optional<String> objection = certificateObjection();
        if (objection.isPresent()) {
            return objection;
        }
        if (context.options().nodeMetadata().isAgent()) {
            return Optional.of("it is an agent, and never votes");
        }
        DataDirectory directory = context.directory();
        if (directory == null) {
            return Optional.of(ReleasedText.NO_DIRECTORY.text() + ", so it could not remember what it agreed to");
        }
        Ledger present = ledger();
        if (present != null) {
            if (context.options().isReplaceable() && epoch() == 0 && !voters.isMember(self())) {
                return Optional.of("it takes part in another founding");
            }
            if (epochOfThem != epochOfVoters()) {
                return Optional.of("it votes in epoch " + epochOfVoters() + ", and they in " + epochOfThem);
            }
            own.invitedBy(voters.voting());
            onVoters(present.voters());
            return Optional.empty();
        }
        if (own.isClosing()) {
            return Optional.of("it still closes the ledger with which it left the group");
        }
        if (releaseCheck.isOutdated()) {
            return releaseCheck.notice();
        }
        FoundingRecord record = directory.identity().founding();
        if (!context.mayVote() || epoch() == 0 || record == null) {
            return Optional.of("it has no state of the cluster yet");
        }
        if (epochOfVoters() == Identity.ASIDE && !context.options().isReplaceable()) {
            return Optional.of("it keeps what it agreed on in an earlier epoch; empty its data directory first");
        }
        if (epochOfThem != epoch()) {
            return Optional.of("its state is of epoch " + epoch() + ", and they vote in " + epochOfThem);
        }
        if (epochOfVoters() != epoch()) {
            long next = epoch();
            directory.change(
                    identity -> identity.invitedInto(next), context.threads(), () -> deleteClosedLedgers(directory));
        }
        if (directory.hasLostItsLedger()) {
            return Optional.of("the files of its ledger are gone; " + renewal());
        }
        Optional<String> newer = directory.newerLedger();
        if (newer.isPresent()) {
            return newer;
        }
        notice = null;
        own.invitedBy(voters.voting());
        own.open(othersThan(self().node(), voters), record, this::onVoters);
        return Optional.empty();
    }

    private void deleteClosedLedgers(DataDirectory directory) {
        List<Head> ends = Continuations.ends(context.replica().state());
        context.threads()
                .disk()
                .run(
                        () -> ends.forEach(
                                end -> directory.deleteClosedLedger(end.epoch().counter())),
                        Duration.ZERO);
    }

    /**
     * An earlier disk of this node may vote still; these files must not look like its, see {@link #leaveIfAnothers}.
     */
    private static List<VoterId> othersThan(PeerId node, Voters voters) {
        return voters.voting().stream().filter(id -> !id.node().equals(node)).toList();
    }

    /** Who votes now, as this node's own ledger says. */
    public void onVoters(Voters voters) {
        if (ledger() == null || voters.seats().isEmpty()) { // one whose disk fails does not know who votes
            return;
        }
        own.admit(voters);
        voterListener.accept(voters);
        voteAdvice.onVoters(self(), voters);
    }

    /** A voter whose epoch was superseded by a recovery elsewhere steps aside as soon as it hears of it. */
    @Override
    public void onTick() {
        founding.onTick();
        if (ledger() != null && commitPublisher.hasForeignLedger()) {
            leave();
        }
        DataDirectory directory = context.directory();
        if (directory != null && ledger() != null && epoch() > epochOfVoters()) {
            stepAside(directory);
        }
        if (directory != null && context.transport().voters().isSet()) {
            checkCertificate(directory);
        }
        stopIfOutdated();
        own.noteVoterAddresses();
    }

    /** Its files stay: after an upgrade it goes on with them. */
    private void stopIfOutdated() {
        boolean isOutdated = releaseCheck.isOutdated();
        if (isOutdated && !wasOutdated) {
            releaseCheck.notice().ifPresent(what -> log.warn("[{}] {}", self().node(), what));
            leave();
        }
        wasOutdated = isOutdated;
    }

    @Override
    public long nanosUntilDue() {
        return blockedVoter.nanosUntilDue(System.nanoTime());
    }

    private void stepAside(DataDirectory directory) {
        long voted = epochOfVoters();
        leave();
        if (voted != Identity.ASIDE) {
            directory.change(identity -> identity.withEpoch(Identity.ASIDE), context.threads(), () -> {});
        }
        String what = "this node voted in an earlier epoch, and the cluster was recovered into epoch " + epoch()
                + " elsewhere, so it follows without a vote; what it agreed on before is kept in " + directory.path();
        if (context.options().isReplaceable()
                && Continuations.isAutomatic(context.replica().state())) {
            log.info(
                    "[{}] another pod has continued the cluster in epoch {}; this one may get a vote there",
                    self().node(),
                    epoch());
        } else if (context.options().isReplaceable()) {
            log.info("[{}] {}; it may get a vote in the new epoch", self().node(), what);
        } else {
            say(what + ": compare it where writes are missed, then " + renewal());
        }
    }

    /** How an operator gives this node a new identity. Nobody can empty the directory of a running pod. */
    private String renewal() {
        return context.options().isReplaceable()
                ? "delete its pod to let a new node take its place"
                : "empty the data directory to let it join as a new node";
    }

    /** Others have this node's seat, and a majority has agreed on it. */
    @Override
    public void replacedBy(Voters voters) {
        voterListener.accept(voters);
        leave();
        log.info(
                "[{}] this node's vote went to others, {} vote now; it follows, and may get a vote again when it is needed",
                self().node(),
                voters.voting());
    }

    /** Ends this node's part in the agreement; it reads on, and follows. */
    @Override
    public void leave() {
        own.leave();
    }

    /** The version of the cluster's rules, as this node's copy has it; 0 while it has none. Thread-safe. */
    public int rules() {
        ClusterSettings settings = context.replica().state().settings();
        return settings.isFounded() ? settings.version() : 0;
    }

    /** The epoch that this node has come to by its copy. */
    private long epoch() {
        return context.replica().state().head().epoch().counter();
    }

    private void say(String what) {
        notice = what;
        log.warn("[{}] {}", self().node(), what);
    }
}
