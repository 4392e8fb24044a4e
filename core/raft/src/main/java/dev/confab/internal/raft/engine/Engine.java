package dev.confab.internal.raft.engine;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.transport.OutboundConnectionEvent;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.raft.LeaderDisconnectDetector;
import dev.confab.internal.raft.LeaderSession;
import dev.confab.internal.raft.LedgerOptions;
import dev.confab.internal.raft.MissingLeader;
import dev.confab.internal.raft.PositionExchange;
import dev.confab.internal.raft.QuorumContact;
import dev.confab.internal.raft.SlowReplication;
import dev.confab.internal.raft.TimeoutScale;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.raft.Voters;
import dev.confab.internal.raft.guard.EngineDefect;
import dev.confab.internal.raft.guard.GuardChain;
import dev.confab.internal.raft.guard.RaftGuards;
import dev.confab.internal.raft.storage.AcknowledgedPositionStore;
import dev.confab.internal.raft.storage.DiskGuard;
import dev.confab.internal.raft.storage.RaftFiles;
import dev.confab.internal.raft.storage.RaftJournal;
import dev.confab.internal.text.Log;
import io.atomix.cluster.MemberId;
import io.atomix.primitive.impl.DefaultPrimitiveTypeRegistry;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.impl.DefaultRaftServer;
import io.atomix.utils.concurrent.SingleThreadContext;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The engine, on our files, threads and transport, without any JVM flag and behind its guards. What is proposed and who votes is
 * not its business. Thread-safe, but for {@link #context}, which is confined to its thread.
 */
public final class Engine {

    private static final Log log = Log.of(Engine.class);
    private static final int TICKS_UNAPPLIED_MAX = 30;

    private final VoterId self;
    private final Host host;
    private final RaftThreads threads;
    private final RaftMessages messages;
    private final LeaderSession session;
    private final GuardedRaftContext context;
    private final RaftServer server;
    private final RaftJournal journal;
    private final RaftGuards raftGuards;
    private final QuorumContact quorumContact;
    private final SlowReplication slowReplication;
    private final PositionExchange positions;
    private final LeaderDisconnectDetector leaderDisconnectDetector;
    private final MissingLeader missingLeader;
    private final Runnable unsubscribe;
    private final boolean hasLostTheVoters;
    private final CompactionWatch compactionWatch = new CompactionWatch();
    private int ticksUnapplied; // confined to the engine's thread
    private long lastApplied;

    /** The ledger that runs the engine. Called on the engine's thread. */
    public interface Host {

        /** Called about once per heartbeat. */
        void onTick();

        void onRole(RaftServer.Role role);

        /** It has fallen silent and must be opened anew, for those vote. */
        void onOtherVoters(Voters others);

        /** Must stop the threads: the engine would skip an entry that it cannot read, and apply the next. */
        void onDiskFailure(IOException cause);
    }

    /**
     * Opens the files; says and hears nothing yet.
     *
     * @param type of the service that it runs
     * @param positionStores another store of its acknowledged position than its files, for tests
     * @param leftOut guards to do without, for tests
     * @throws java.io.UncheckedIOException where the disk fails
     */
    public Engine(
            VoterId self,
            LedgerOptions options,
            Transport transport,
            Function<PeerId, Optional<Address>> addresses,
            LedgerType type,
            Host host,
            RaftThreads threads,
            UnaryOperator<AcknowledgedPositionStore> positionStores,
            Set<EngineDefect> leftOut) {
        this.self = self;
        this.host = host;
        this.threads = threads;
        RaftFiles files = RaftFiles.open(options, new DiskGuard(host::onDiskFailure));
        files.findings().forEach(finding -> log.warn("[{}] {}", self, finding));
        this.hasLostTheVoters = files.hasLostTheVoters();
        MemberId member = self.memberId();
        this.messages =
                new RaftMessages(self, transport, addresses, TimeoutScale.of(options.electionTimeout()), leftOut);
        RaftMembership membership = new RaftMembership(self, transport.advertised());
        var types = new DefaultPrimitiveTypeRegistry(List.of(type));
        try {
            this.context = threads.build(
                    () -> new GuardedRaftContext(member, membership, messages, files, types, threads, leftOut));
        } catch (RuntimeException | Error e) { // for example, no thread can be started
            files.log().close();
            files.openMetaStore().close();
            throw e;
        }
        this.session = new LeaderSession(member, type, messages, context.getSessions());
        context.setElectionTimeout(options.electionTimeout());
        context.setHeartbeatInterval(options.heartbeatInterval());
        context.addLeaderElectionListener(this::onElection);
        context.addRoleChangeListener(this::onRole);
        context.onOtherVoters(host::onOtherVoters);
        this.server = new DefaultRaftServer(context);
        AcknowledgedPositionStore positionStore = positionStores.apply(files.acknowledgedPositionStore());
        this.journal = files.log();
        this.raftGuards = new RaftGuards(context, positionStore, journal, System::nanoTime, leftOut);
        this.quorumContact = new QuorumContact(context, type::head, System::nanoTime);
        this.slowReplication = new SlowReplication(transport, addresses, context, raftGuards.stickiness()::onHeard);
        messages.guard(new GuardChain(
                context,
                Stream.concat(Stream.of(quorumContact, slowReplication), raftGuards.inOrder().stream())
                        .toList()));
        this.positions =
                new PositionExchange(transport, addresses, context, positionStore, raftGuards::last, System.nanoTime());
        this.leaderDisconnectDetector = new LeaderDisconnectDetector(
                context, raftGuards.stickiness(), positions::link, System::nanoTime, new SplittableRandom());
        this.missingLeader = new MissingLeader(context, System::nanoTime);
        // A stalled leader is better than none, and this voter's log may be the only one that can win.
        context.standOnlyIf(() -> !threads.isStalled() || missingLeader.isOverdue());
        this.unsubscribe = transport.onStateChange(this::onConnection);
    }

    /** Whether its files are those of a member, and do not say any more who votes. */
    public boolean hasLostTheVoters() {
        return hasLostTheVoters;
    }

    /**
     * Begins a group with those, if this member is one of them and nothing else is written down, or goes on with what is.
     *
     * @return a future of the engine's own word that it has started
     */
    public CompletableFuture<?> bootstrap(Collection<VoterId> voters) {
        startTicking();
        return server.bootstrap(members(voters));
    }

    /** As {@link #bootstrap}, for one that is none of them: it listens to those until it is told who votes. */
    public CompletableFuture<?> listen(Collection<VoterId> voters) {
        startTicking();
        return server.listen(members(voters));
    }

    /** Call it before the start. */
    public void observeRequests(RaftMessages.RequestObserver observer) {
        messages.observe(observer);
    }

    /** Begins to hear the others. */
    public void open() {
        messages.openWhile(() -> !threads.isStopped());
    }

    public GuardedRaftContext context() {
        return context;
    }

    public SlowReplication slowReplication() {
        return slowReplication;
    }

    /** Runs that on the engine's thread. */
    public void run(Runnable task) {
        context.getThreadContext().execute(task);
    }

    public Optional<PeerId> leader() {
        RaftMember leader = context.getLeader();
        return leader == null
                ? Optional.empty()
                : Optional.of(VoterId.of(leader.memberId()).node());
    }

    /** Whether it leads, and has applied what was committed before. */
    public boolean isLeader() {
        return server.isLeader() && context.isReady() && !threads.isStopped();
    }

    public QuorumContact quorumContact() {
        return quorumContact;
    }

    public LeaderSession session() {
        return session;
    }

    /** The leader will not be heard again, so another may be elected before the timeout. */
    public void forgetLeader() {
        raftGuards.stickiness().forget();
    }

    /** It goes on as a member that never answers, as if its process were gone: the others elect another leader. */
    public void fallSilent() {
        run(() -> context.transition(RaftServer.Role.INACTIVE));
    }

    /** Its own shutdown refuses where the group never had a leader, so its state is closed from here. */
    public void close() {
        unsubscribe.run();
        context.close();
    }

    private static List<MemberId> members(Collection<VoterId> voters) {
        return voters.stream().map(VoterId::memberId).toList();
    }

    private void startTicking() {
        // as a task, so that afterRun forces what the checks append
        context.executor()
                .pace(new EngineTicker(() -> run(this::tick), context.getHeartbeatInterval(), System::nanoTime));
    }

    private void tick() {
        raftGuards.onTick();
        positions.onTick(System.nanoTime());
        leaderDisconnectDetector.onTick();
        missingLeader.onTick();
        quorumContact.onTick();
        host.onTick();
        requireApplying();
        requireCompacting();
    }

    private void requireCompacting() {
        long first = journal.firstIndex();
        long compactable = journal.getCompactableIndex(Math.max(first, context.getLastApplied()));
        if (compactionWatch.isStuck(first, compactable, System.nanoTime())) {
            throw new AssertionError("the engine has stopped compacting its log at entry " + first);
        }
    }

    /** A leader queues entries for applying within futures of its own. If one swallows an {@code Error}, none is applied any more. */
    private void requireApplying() {
        long applied = context.getLastApplied();
        boolean isLost = applied == lastApplied
                && applied < context.getCommitIndex()
                && context.getLeader() != null
                && context.getCommitIndex() >= context.getLogReader().getFirstIndex()
                && ((SingleThreadContext) context.getServiceManager().executor()).isIdle();
        lastApplied = applied;
        ticksUnapplied = isLost ? ticksUnapplied + 1 : 0;
        if (ticksUnapplied > TICKS_UNAPPLIED_MAX) {
            throw new AssertionError("the engine has stopped applying its log after entry " + applied);
        }
    }

    private void onConnection(OutboundConnectionEvent event) {
        if (event.peer() == null) {
            return;
        }
        VoterId peer = VoterId.of(event.peer());
        switch (event.state()) {
            case CONNECTED -> run(() -> raftGuards.onPeerBack(peer.memberId()));
            case RECONNECTING -> run(() -> leaderDisconnectDetector.onConnectionLost(peer.memberId()));
            case CONNECTING, DISCONNECTED -> {}
        }
    }

    private void onElection(RaftMember elected) {
        log.info("[{}] {} leads term {}", self, elected.memberId().id(), context.getTerm());
    }

    private void onRole(RaftServer.Role role) {
        // Other threads see a new leader before this call, and may have opened its session.
        if (role != RaftServer.Role.LEADER) {
            session.reset();
        }
        host.onRole(role);
    }
}
