package dev.confab.internal.voters;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.context.NodeContext;
import dev.confab.internal.context.PeerProgress;
import dev.confab.internal.gossip.Gossip;
import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.gossip.membership.FoundingRecord;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.gossip.transport.ConnectionState;
import dev.confab.internal.gossip.transport.OutboundConnectionEvent;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.gossip.transport.VoterNames;
import dev.confab.internal.gossip.wire.WireReader;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.local.DataDirectory;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.raft.Voters;
import dev.confab.internal.raft.VotersCodec;
import dev.confab.internal.state.Continuations;
import dev.confab.internal.state.State;
import dev.confab.internal.text.ReleasedText;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What nodes say to each other about the seats in the group, and who acts on it: the {@link VoterReconciler} where the leader is, the
 * {@link VoterLookup} on a member that hears of no leader. Confined to the node loop, but for {@link #ledger}.
 */
public final class VoterProtocol implements Steppable {

    static final String VOTERS = "seats.voters";
    private static final String INVITE = "seats.invite";
    private static final String INVITE_WITH_EPOCH_ID = "seats.invite.epoch";
    private static final String DIRECTORY = "seats.directory";
    private static final Duration SHORT = Duration.ofSeconds(2);
    private static final Duration HUNG_MAX = Duration.ofHours(1);
    private static final long TIDY_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How many unknown members a closing sole voter connects to. */
    private static final int CONNECTIONS_MAX = 64;

    private static final int VOTERS_MIN = 3;
    private static final int VOTERS_MAX = 7;

    private final NodeContext context;
    private final VoterLifecycle voterLifecycle;
    private final Gossip gossip;
    private final Transport transport;
    private final PeerProgress peerProgress;
    private final Executor loop;
    private final Function<MemberView, CompletableFuture<String>> askBackups;
    private final LongSupplier nanoTime;
    private final PeerAvailability peerAvailability;
    private final VoterReconciler voterReconciler;
    private final VoterLookup voterLookup;
    private final ClosingReconciler closingReconciler;
    private final ClosingProtocol closing;
    private final ClosedVoters closedVoters;
    private final BackupSurvey backupSurvey;

    private Function<PeerId, CompletableFuture<?>> withdrawal = node -> CompletableFuture.completedFuture(null);
    private long lastTidyNanos;

    /**
     * @param inRollouts the nodes that have candidates of a rollout
     * @param askBackups asks a node for its option {@code backups}
     */
    public VoterProtocol(
            NodeContext context,
            VoterLifecycle voterLifecycle,
            Supplier<Set<PeerId>> inRollouts,
            Function<MemberView, CompletableFuture<String>> askBackups,
            LongSupplier nanoTime) {
        NodeOptions options = context.options();
        this.context = context;
        this.voterLifecycle = voterLifecycle;
        this.gossip = context.gossip();
        this.transport = context.transport();
        this.peerProgress = context.peerProgress();
        this.loop = context.threads().loop();
        this.askBackups = askBackups;
        this.nanoTime = nanoTime;
        this.lastTidyNanos = nanoTime.getAsLong();
        this.peerAvailability = new PeerAvailability(
                gossip::members,
                voterLifecycle.self().node(),
                peerProgress,
                voterLifecycle::rules,
                transport.voters().isSet() ? new ConnectedVoters(transport.connected(), this::askLoop) : null);
        Supplier<VoterPolicy> policy = () ->
                new VoterPolicy(target(options, context.directory()), options.voterPatience(), options.isReplaceable());
        VoterShortage shortage = new VoterShortage(id -> hasDirectory(id, SHORT));
        VoterSpread spread = new VoterSpread(
                options.spreadsVoters(), options.voterPatience(), new DirectorySurvey(id -> hasDirectory(id, SHORT)));
        voterLifecycle.reportShortage(() -> shortage.text().or(spread::problem));

        this.backupSurvey = new BackupSurvey(
                Objects.toString(options.backups(), ""), options.areBackupsOff(), new BackupQuestions());
        this.closingReconciler = new ClosingReconciler(new Others(), loop, options.timeoutScale(), nanoTime);
        this.closedVoters = new ClosedVoters(context, voterLifecycle, nanoTime);
        this.voterReconciler = new VoterReconciler(
                voterLifecycle::self,
                Location.of(options.nodeMetadata()),
                policy,
                closedVoters::policy,
                id -> !options.isReplaceable() && closedVoters.isSeed(id),
                this::others,
                inRollouts,
                (id, voters) -> invite(id, voters, SHORT),
                this::objectionToCertificate,
                () -> PinnedVoters.Pins.of(context.replica().state()),
                shortage,
                spread,
                backupSurvey,
                closingReconciler,
                loop,
                options.timeoutScale());
        this.closing = new ClosingProtocol(context, voterLifecycle, voterReconciler, nanoTime);
        this.voterLookup = new VoterLookup(voterLifecycle::self, this::peers, this::askVoters, voterLifecycle, loop);
        transport.onStateChange(this::onConnection);
        transport.onRequest(VOTERS, (from, payload) -> onLoop(() -> tellVoters(payload)));
        transport.onRequest(INVITE, (from, payload) -> onLoop(() -> invited(payload, 0)));
        transport.onRequest(INVITE_WITH_EPOCH_ID, (from, payload) -> onLoop(() -> invited(payload, Long.BYTES)));
        byte hasDirectory = (byte) (context.canVote() ? 1 : 0);
        transport.onRequest(DIRECTORY, (from, question) -> {
            if (question.length > 0) {
                backupSurvey.expectBackups();
            }
            return CompletableFuture.completedFuture(new byte[] {hasDirectory});
        });
    }

    /** As many as there were founders, made odd. */
    public static int target(NodeOptions options, @Nullable DataDirectory directory) {
        if (options.voters() > 0) {
            return options.voters();
        }
        int founders = directory == null
                ? 1
                : directory
                        .identity()
                        .record()
                        .map(FoundingRecord::founders)
                        .map(List::size)
                        .orElse(1);
        return Math.min(VOTERS_MAX, Math.max(VOTERS_MIN, Math.max(founders, options.founders()) | 1));
    }

    @Override
    public void onTick() {
        tidy(nanoTime.getAsLong());
        closing.onTick();
        Ledger own = voterLifecycle.ledger();
        if (own != null) {
            long now = nanoTime.getAsLong();
            peerAvailability.onTick(own.voters(), own.silentVoters(), now);
            voterReconciler.onTick(own, now);
            voterLookup.onTick(own, now);
        } else {
            voterReconciler.end();
        }
    }

    @Override
    public long nanosUntilDue() {
        if (closing.isUnderWay()) {
            return 0;
        }
        long now = nanoTime.getAsLong();
        return voterLifecycle.ledger() == null
                ? NEVER
                : Math.min(voterReconciler.nanosUntilDue(now), voterLookup.nanosUntilDue(now));
    }

    private void tidy(long nowNanos) {
        if (nowNanos - lastTidyNanos >= TIDY_NANOS) {
            lastTidyNanos = nowNanos;
            peerProgress.keepOnly(gossip.members().keySet());
            closedVoters.tidy();
        }
    }

    public ClosedVoters closedVoters() {
        return closedVoters;
    }

    public BackupSurvey backupSurvey() {
        return backupSurvey;
    }

    /** Null on a node that is no member of the group. */
    public @Nullable Ledger ledger() {
        return voterLifecycle.ledger();
    }

    /** As {@link VoterReconciler#whileVotersStay}. */
    public <T> CompletableFuture<T> whileVotersStay(Ledger own, Supplier<CompletableFuture<T>> action) {
        return voterReconciler.whileVotersStay(own, action);
    }

    /**
     * Takes this node out of the group before it closes, never to return. From now on it refuses invitations. Thread-safe.
     */
    public CompletableFuture<Void> leaveForGood(Duration atMost) {
        return CompletableFuture.supplyAsync(() -> closing.begin(atMost), loop).thenCompose(Function.identity());
    }

    /** On the leader: whether a member of the group is closing for good. */
    public boolean isAnyClosing(Ledger own) {
        return closingReconciler.isNeeded(own.voters());
    }

    /** Sets how the leader takes the candidates of rollouts from a node that is needed as a voter. Call it before the first tick. */
    public void withdrawCandidatesBy(Function<PeerId, CompletableFuture<?>> action) {
        withdrawal = action;
    }

    /** The leader is connected with whomever it pushes commits to, often before it was heard of. */
    private void onConnection(OutboundConnectionEvent event) {
        if (event.state() == ConnectionState.CONNECTED && event.peer() != null) {
            peerProgress.met(event.peer());
        }
    }

    private CompletableFuture<byte[]> onLoop(Supplier<byte[]> answer) {
        return CompletableFuture.supplyAsync(answer, loop);
    }

    private byte[] tellVoters(byte[] askersEpoch) {
        Ledger own = voterLifecycle.ledger();
        if (own == null || (askersEpoch.length > 0 && !Arrays.equals(askersEpoch, epochId()))) {
            throw new IllegalStateException("this node is not in the group");
        }
        return inThisEpoch(own.voters());
    }

    /** The deadline is long because a question that was given up still counts against the other side's open requests. */
    private CompletableFuture<byte[]> askLoop(Address voter) {
        return transport.request(voter, VOTERS, new byte[0], HUNG_MAX);
    }

    private CompletableFuture<Voters> askVoters(PeerId peer) {
        return request(peer, VOTERS, epochId(), SHORT).thenApplyAsync(this::ofThisEpoch, loop);
    }

    /** Tells apart automatic epochs of one counter, which began on two copies of the backups. Empty in other epochs. */
    private byte[] epochId() {
        State state = context.replica().state();
        return Continuations.isAutomatic(state)
                ? WireWriter.create().writeLong(state.head().epoch().id()).toBytes()
                : new byte[0];
    }

    /** Terms begin anew with each epoch, so voters of two epochs cannot be compared. */
    private byte[] inThisEpoch(Voters voters) {
        return WireWriter.create()
                .writeVarLong(voterLifecycle.epochOfVoters())
                .writeRaw(VotersCodec.encode(voters))
                .toBytes();
    }

    private Voters ofThisEpoch(byte[] told) {
        WireReader reader = WireReader.of(told);
        long epoch = reader.readVarLong();
        if (epoch != voterLifecycle.epochOfVoters()) {
            throw new IllegalStateException(
                    "those voters are of epoch " + epoch + ", this node votes in " + voterLifecycle.epochOfVoters());
        }
        return VotersCodec.decode(reader.readRaw(reader.remaining()));
    }

    private CompletableFuture<Optional<String>> invite(VoterId id, Voters voters, Duration atMost) {
        byte[] epochId = epochId();
        byte[] invitation = WireWriter.create()
                .writeRaw(epochId)
                .writeRaw(inThisEpoch(voters))
                .toBytes();
        return request(id.node(), epochId.length == 0 ? INVITE : INVITE_WITH_EPOCH_ID, invitation, atMost)
                .thenApply(objection -> new String(objection, StandardCharsets.UTF_8))
                .thenApply(objection -> objection.isEmpty() ? Optional.empty() : Optional.of(objection));
    }

    /** Why that node's certificate keeps it from voting; empty if it does not. */
    private Optional<String> objectionToCertificate(PeerId node) {
        VoterNames names = transport.voters();
        if (!names.isSet() || transport.connected().voter(node).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(transport
                .connected()
                .named(node)
                .map(names::objection)
                .orElse("no node of that name is connected with a voter's certificate, one of " + names.names()));
    }

    /** Not empty if the cluster has had backups, so that later leaders miss them too. */
    private byte[] directoryQuestion() {
        return new byte[backupSurvey.expectsBackups() ? 1 : 0];
    }

    private CompletableFuture<Boolean> hasDirectory(VoterId id, Duration atMost) {
        return request(id.node(), DIRECTORY, directoryQuestion(), atMost)
                .thenApply(answer -> answer.length > 0 && answer[0] == 1);
    }

    private byte[] invited(byte[] invitation, int epochIdBytes) {
        WireReader reader = WireReader.of(invitation);
        if (!Arrays.equals(reader.readRaw(epochIdBytes), epochId())) {
            return "it has no state of their epoch".getBytes(StandardCharsets.UTF_8);
        }
        long epoch = reader.readVarLong();
        Voters voters = VotersCodec.decode(reader.readRaw(reader.remaining()));
        String objection = closing.isClosing()
                ? ReleasedText.CLOSING.text()
                : voterLifecycle.invite(epoch, voters).or(this::objectionToDisk).orElse("");
        return objection.getBytes(StandardCharsets.UTF_8);
    }

    /** A member whose disk fails still answers. The leader must not count on it when it removes a closing voter. */
    private Optional<String> objectionToDisk() {
        return context.options().isReplaceable() ? voterLifecycle.diskFailure() : Optional.empty();
    }

    CompletableFuture<Void> carryOut(Ledger own, VoterChangeRequest request) {
        return voterReconciler.carryOut(own, request, nanoTime.getAsLong());
    }

    private CompletableFuture<byte[]> request(PeerId peer, String subject, byte[] payload, Duration atMost) {
        return gossip.addressOf(peer)
                .map(address -> transport.request(address, subject, payload, atMost))
                .orElseGet(() -> CompletableFuture.failedFuture(
                        new IllegalStateException("the address of node " + peer + " is not known")));
    }

    private List<PeerId> peers() {
        return gossip.voterCandidates().stream().map(Member::id).toList();
    }

    private List<VoterPolicy.Peer> others() {
        Ledger own = voterLifecycle.ledger();
        return own == null ? List.of() : peerAvailability.others(own.voters(), nanoTime.getAsLong());
    }

    private final class BackupQuestions implements BackupSurvey.Nodes {

        /** A cluster without backups opens no connection for this. The command line's voter of a recovery stays out of it. */
        @Override
        public OptionalLong incarnation(VoterId node) {
            return Stream.ofNullable(gossip.members().get(node.node()))
                    .map(MemberView::member)
                    .filter(member -> member.nodeMetadata().isApplication()
                            && gossip.self().nodeMetadata().isApplication())
                    .filter(member -> backupSurvey.expectsBackups()
                            || transport.state(member.address()) == ConnectionState.CONNECTED)
                    .mapToLong(Member::incarnation)
                    .findAny();
        }

        @Override
        public CompletableFuture<Optional<String>> ask(VoterId node) {
            return askBackups
                    .apply(Objects.requireNonNull(gossip.members().get(node.node())))
                    .thenCompose(place -> hasDirectory(node, SHORT)
                            .thenApplyAsync(has -> Optional.of(place).filter(any -> has), loop));
        }
    }

    private final class Others implements ClosingReconciler.Nodes {

        @Override
        public CompletableFuture<Optional<String>> invite(VoterId id, Voters voters, Duration atMost) {
            return VoterProtocol.this.invite(id, voters, atMost);
        }

        @Override
        public CompletableFuture<Boolean> hasDirectory(VoterId id, Duration atMost) {
            return VoterProtocol.this.hasDirectory(id, atMost);
        }

        @Override
        public CompletableFuture<?> withdrawCandidates(PeerId node) {
            return withdrawal.apply(node);
        }

        @Override
        public CompletableFuture<?> connectAll(Duration atMost) {
            return CompletableFuture.allOf(gossip.voterCandidates().stream()
                    .filter(member -> !member.nodeMetadata().isAgent())
                    .map(Member::id)
                    .filter(peer -> !peerProgress.disks().containsKey(peer))
                    .limit(CONNECTIONS_MAX)
                    .map(peer -> request(peer, DIRECTORY, directoryQuestion(), atMost))
                    .toArray(CompletableFuture<?>[]::new));
        }
    }
}
