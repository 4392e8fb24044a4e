package dev.confab.internal.node;

import dev.confab.gossip.Discovery;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.concurrent.SerialExecutor;
import dev.confab.internal.gossip.Gossip;
import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.gossip.Survey;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.transport.Hello;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.health.ConnectionMonitor;
import dev.confab.internal.health.LeaderChanges;
import dev.confab.internal.health.NodeHealth;
import dev.confab.internal.health.SeedContacts;
import dev.confab.internal.history.History;
import dev.confab.internal.leader.BackgroundProposer;
import dev.confab.internal.leader.CommitPublisher;
import dev.confab.internal.leader.Compactor;
import dev.confab.internal.leader.FirstCommitProposer;
import dev.confab.internal.leader.LeaderTasks;
import dev.confab.internal.leader.TickProposer;
import dev.confab.internal.local.DataDirectory;
import dev.confab.internal.local.Identity;
import dev.confab.internal.local.LocalState;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.local.PeerRejections;
import dev.confab.internal.local.PendingFutures;
import dev.confab.internal.local.ReadPath;
import dev.confab.internal.local.Readiness;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.raft.RejectedRequest;
import dev.confab.internal.raft.Voters;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.rollout.NodeAudience;
import dev.confab.internal.rollout.NodeRollouts;
import dev.confab.internal.rollout.RolloutDriver;
import dev.confab.internal.settings.LinkedRecords;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.DryRunEvaluation;
import dev.confab.internal.text.Log;
import dev.confab.internal.voters.NodeContext;
import dev.confab.internal.voters.PeerProgress;
import dev.confab.internal.voters.RulesUpgrade;
import dev.confab.internal.voters.VoterAdmin;
import dev.confab.internal.voters.VoterChangeNotifier;
import dev.confab.internal.voters.VoterLifecycle;
import dev.confab.internal.voters.VoterProtocol;
import dev.confab.internal.watch.ListenerRegistry;
import dev.confab.internal.write.ApplicationCalls;
import dev.confab.internal.write.CatchUp;
import dev.confab.internal.write.CheckedWrites;
import dev.confab.internal.write.CommandSender;
import dev.confab.internal.write.LeaderRoute;
import dev.confab.internal.write.ListenerWaits;
import dev.confab.internal.write.NodeChecks;
import dev.confab.internal.write.TokenBarrier;
import dev.confab.internal.write.WriteTotals;
import dev.confab.internal.write.Writer;
import dev.confab.model.ClosedException;
import dev.confab.model.Outcome;
import dev.confab.model.Token;
import dev.confab.runtime.NodeReport;
import dev.confab.runtime.PeerEvent;
import dev.confab.schema.Violations;
import dev.confab.settings.Rejection;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One running node: makes its parts, steps them and ends them. Hands them their clocks and random
 * sources; the transport, the ledger and the threads have their own. Thread-safe.
 */
public final class Node implements AutoCloseable {

    private static final Log log = Log.of(Node.class);
    private static final Duration DISCOVERY_INTERVAL = Duration.ofSeconds(5);

    private final NodeOptions options;
    private final Random random = new SecureRandom();
    private final Clock clock = Clock.systemUTC();
    private final NodeThreads threads;
    private final LocalState local;
    private final ReadPath reads;
    private final Readiness readiness;
    private final Transport transport;
    private final Gossip gossip;
    private final RejectingNodes rejectingNodes;
    private final CommitPublisher commitPublisher;
    private final CommandSender commandSender;
    private final Writer writer;
    private final CheckedWrites checkedWrites;
    private final ApplicationCalls calls;
    private final VoterLifecycle voterLifecycle;
    private final VoterProtocol voterProtocol;
    private final ClusterView cluster;
    private final VoterAdmin voterAdmin;
    private final ListenerWaits listenerWaits;
    private final TokenBarrier tokens;
    private final NodeHealth nodeHealth;
    private final LeaderChanges leaderChanges;
    private final NodeRollouts rollouts;
    private final Surveys surveys;
    private final List<Steppable> parts;
    private volatile @Nullable DiscoveryPoller discoveryPoller;
    private boolean isClosed;

    private Node(NodeOptions options, NodeThreads threads, @Nullable DataDirectory directory, boolean isObserver) {
        PeerId name = options.node();
        this.options = options;
        this.threads = threads;
        Identity unkept =
                Identity.fresh(options.cluster(), name, random.nextLong()).withIncarnation(clock.millis());
        this.local = new LocalState(options, directory, unkept, threads, this::greetAgain);
        Replica replica = local.replica();
        this.reads = new ReadPath(name.name(), local, threads);
        this.calls = new ApplicationCalls(threads);
        PeerRejections peerRejections = new PeerRejections(System::nanoTime);
        this.readiness = new Readiness(name.name(), peerRejections);
        this.transport = NodeNetwork.transport(
                options, local.identity().incarnation(), local.clusterBinding()::peerIdentity, this::refuse);
        ListenerRegistry<PeerEvent> peerWatches = new ListenerRegistry<>(name.name(), "peers", threads.listeners());
        PeerProgress peerProgress = new PeerProgress();
        ConnectionMonitor connection = new ConnectionMonitor(name.name(), threads.listeners(), System::nanoTime);
        GossipEvents events = new GossipEvents(
                name,
                peerWatches,
                peerProgress,
                connection,
                peerRejections,
                readiness,
                this::voterLifecycle,
                threads::wakeLoop);
        SeedContacts contacts = new SeedContacts(
                SeedContacts.others(options, transport.advertised()), local.voterAddresses(), System::nanoTime);
        transport.onStateChange(contacts::onConnection);
        this.gossip = NodeNetwork.gossip(options, local, transport, threads.loop(), random, events);
        HistoryExchange.open(local.history(), gossip, transport, random);
        this.rejectingNodes = RejectingNodes.open(
                gossip, transport, () -> reads.settings().rejected().size(), System::nanoTime);
        this.commitPublisher = new CommitPublisher(
                replica,
                gossip,
                threads,
                local.clusterBinding(),
                this::onVoters,
                readiness::fail,
                this::onRefused,
                local::onLedgerSnapshot);
        gossip.viewAge().ask(commitPublisher::confirmedNanos);
        LeaderRoute route = new LeaderRoute(name, transport, gossip::addressOf, this::peerIds);
        this.commandSender = new CommandSender(route, random.nextLong(), this::head, System::nanoTime, this::depart);
        CatchUp catchUp = new CatchUp.ByGossip(gossip, route, replica);
        NodeContext context = new NodeContext(
                options,
                clock,
                threads,
                directory,
                transport,
                gossip,
                route,
                replica,
                peerProgress,
                readiness,
                !isObserver);
        Survey survey = new Survey(name, transport, threads.loop(), System::nanoTime);
        this.rollouts =
                new NodeRollouts(context, reads, survey, () -> voterLifecycle().isVoting(), System::nanoTime);
        this.writer = new Writer(commandSender, replica, catchUp, threads, System::nanoTime, rollouts::allShown);
        this.checkedWrites = new CheckedWrites(writer, replica, new NodeChecks(), threads.checks(), System::nanoTime);
        this.tokens = new TokenBarrier(replica, catchUp, threads, rollouts::allShown);
        VoterChangeNotifier voterChangeNotifier = new VoterChangeNotifier(name, peerWatches, gossip::addressOf);
        this.voterLifecycle = new VoterLifecycle(context, commitPublisher, voterChangeNotifier);
        this.nodeHealth =
                new NodeHealth(options, local, gossip, voterLifecycle, readiness, connection, contacts, transport);
        this.voterProtocol = new VoterProtocol(
                context,
                voterLifecycle,
                () -> NodeAudience.withCandidates(
                        replica.state(), gossip.members().values()),
                System::nanoTime);
        RulesUpgrade rulesUpgrade = new RulesUpgrade(context, voterLifecycle, voterProtocol, random);
        this.cluster = new ClusterView(gossip, route, voterLifecycle, peerWatches, peerProgress);
        HealthSurvey healthSurvey = new HealthSurvey(context, survey, rejectingNodes, this::healthAnswer);
        this.surveys = new Surveys(context, reads, survey, rollouts, healthSurvey);
        TickProposer tickProposer =
                new TickProposer(replica, clock, new BackgroundProposer(replica, System::nanoTime, random.nextLong()));
        replica.observe(tickProposer);
        Compactor compactor = new Compactor(
                local.history()::overdue, new BackgroundProposer(replica, System::nanoTime, random.nextLong()));
        LeaderTasks duties = new LeaderTasks(
                commitPublisher,
                new FirstCommitProposer(replica, options.limits(), voterProtocol::commonRules, random),
                tickProposer,
                compactor,
                voterLifecycle::ledger);
        this.leaderChanges = new LeaderChanges(route::leader);
        RolloutDriver rolloutDriver = new RolloutDriver(context, voterProtocol, survey, random, System::nanoTime);
        this.parts = List.of(
                gossip,
                nodeHealth,
                leaderChanges,
                reads,
                voterLifecycle,
                voterProtocol,
                duties,
                rollouts,
                rolloutDriver,
                survey,
                commandSender);
        this.voterAdmin = new VoterAdmin(name.name(), writer, voterProtocol, rulesUpgrade, new PendingFutures());
        this.listenerWaits = new ListenerWaits(name.name(), writer, reads);
        new InitialSync(
                        options,
                        local,
                        writer,
                        threads,
                        readiness,
                        () -> peerProgress.heads().values())
                .begin(); // before others change what it looks at
        gossip.open();
    }

    /**
     * Starts a node. Blocks on the disk and on binding the port, not on other nodes.
     *
     * @throws IllegalStateException where the options do not fit this machine or this directory; the message says what
     *     to do
     * @throws java.io.UncheckedIOException where the port is in use or the directory cannot be written
     */
    public static Node start(NodeOptions options) {
        return start(options, false, false);
    }

    /** As {@link #start}, for an application whose bean container follows. */
    public static Node startForBeans(NodeOptions options) {
        return start(options, false, true);
    }

    /** Starts a node that looks around and catches up, and does not vote. */
    static Node observe(NodeOptions options) {
        return start(options, true, false);
    }

    private static Node start(NodeOptions options, boolean isObserver, boolean hasBeans) {
        NodeThreads threads = new NodeThreads(options.node());
        DataDirectory directory = null;
        try {
            directory = options.dataDirectory() == null
                    ? null
                    : DataDirectory.open(
                            options.dataDirectory(),
                            options.cluster(),
                            options.node(),
                            new SecureRandom().nextLong(),
                            System.currentTimeMillis());
            Node node = new Node(options, threads, directory, isObserver);
            if (hasBeans) {
                node.reads.beans().expect();
            }
            threads.step(node.parts);
            node.startDiscovery();
            log.info(
                    "[{}] started in cluster {} at {}", options.node(), options.cluster(), node.transport.advertised());
            return node;
        } catch (RuntimeException | Error e) {
            threads.end(Shutdown.begin(options.node(), System::nanoTime).untilNanos(Shutdown.Stage.THREADS));
            if (directory != null) {
                directory.close();
            }
            throw e;
        }
    }

    private void startDiscovery() {
        Discovery discovery = options.discovery();
        if (discovery != null) {
            discoveryPoller = DiscoveryPoller.start(
                    options.node(),
                    discovery,
                    DISCOVERY_INTERVAL.toMillis(),
                    found -> threads.loop().execute(() -> gossip.discovered(found)));
        }
    }

    public Replica replica() {
        return local.replica();
    }

    /** What the application reads. */
    public ReadPath reads() {
        return reads;
    }

    /** Runs a task after that time, on a thread that must not run code of the application. */
    public SerialExecutor.Timer later(Duration delay, Runnable task) {
        return threads.later(delay, () -> threads.checks().execute(task));
    }

    /** How the application gets the results of what it asks for. */
    public ApplicationCalls calls() {
        return calls;
    }

    /** How this node stands to its cluster, and how old what it shows is. */
    public NodeHealth nodeHealth() {
        return nodeHealth;
    }

    /** The name that all nodes of the cluster are started with. */
    public String clusterName() {
        return options.cluster();
    }

    /** How often another node led than before. */
    public long leaderChanges() {
        return leaderChanges.count();
    }

    /** What became of the writes of this node. */
    public WriteTotals writeTotals() {
        return checkedWrites.totals();
    }

    /** What was, on this node. */
    public History history() {
        return local.history();
    }

    public Head head() {
        return replica().state().head();
    }

    /** Who is there, who votes, who leads. */
    public ClusterView cluster() {
        return cluster;
    }

    /** Which other nodes have settings that do not take their value. */
    public RejectingNodes rejectingNodes() {
        return rejectingNodes;
    }

    public NodeRollouts rollouts() {
        return rollouts;
    }

    /** What can be asked of all nodes. */
    public Surveys surveys() {
        return surveys;
    }

    /** What this node has of its own. */
    LocalState local() {
        return local;
    }

    /** What can be asked for about the seats of the voters. */
    public VoterAdmin voterAdmin() {
        return voterAdmin;
    }

    /** How many datagrams were rejected, by reason. */
    public Map<String, Long> rejections() {
        return transport.rejections();
    }

    public boolean isReady() {
        return readiness.isReady();
    }

    /** What it waits for while it is not ready. */
    public String waitsFor() {
        return readiness.waiting();
    }

    /**
     * A problem of this node itself: a permanent failure, a rejection by peers, a missing vote, its disk, a blocked callback or a rollout.
     * For problems with the cluster see {@link NodeHealth#clusterProblem}.
     */
    public Optional<String> failure() {
        return readiness
                .failure()
                .or(voterLifecycle::notice)
                .or(voterLifecycle::missingVote)
                .or(local::failure)
                .or(threads::blocked)
                .or(rollouts::problem);
    }

    /** What an operator has to act on: a {@link #failure}, else a problem with the cluster. */
    public Optional<String> problem() {
        return failure().or(nodeHealth::clusterProblem);
    }

    private HealthAnswer healthAnswer() {
        List<Rejection> rejected = reads.settings().rejected();
        NodeReport report = new NodeReport(options.node().name(), problem(), rejected, rejected.size());
        return new HealthAnswer(report, cluster.knownVoters());
    }

    /** Blocks until there is a configuration to serve; see {@code Confab.awaitReady}. */
    public void awaitReady(Duration atMost) {
        readiness.await(atMost, local.hasBundle() ? "its bundle" : null);
    }

    /** How long ago that was by this machine's wall clock, for those who say so; zero where it is to come. */
    public Duration wallTimeSince(Instant time) {
        Duration elapsed = Duration.between(time, clock.instant());
        return elapsed.isNegative() ? Duration.ZERO : elapsed;
    }

    /** A clock that never goes back, for parts that are stepped from outside this one. */
    public long nanoTime() {
        return System.nanoTime();
    }

    /** Blocks until the listeners were told of all that was written before; see {@code Confab.awaitListeners}. */
    public void awaitListeners(Duration atMost) {
        listenerWaits.await(atMost);
    }

    /**
     * Waits until the view has come to that place.
     *
     * @throws IllegalArgumentException where it is another cluster's
     */
    public CompletableFuture<Long> awaitAtLeast(Token token, Duration atMost) {
        return tokens.await(token, atMost);
    }

    /** Checks a command and hands it to the leader; see {@link CheckedWrites} and {@link Writer}. */
    public CompletableFuture<Outcome> write(String author, String reason, Command command, Duration deadline) {
        return checkedWrites.write(author, reason, command, deadline);
    }

    /** What that command would lead to on this node as it is now; asks nobody and writes nothing. */
    public DryRunEvaluation rehearse(String author, String reason, Command command) {
        return checkedWrites.rehearse(author, reason, command);
    }

    /** The present values of that namespace that break its present rules, on this node. */
    public Violations breaches(String namespace) {
        return checkedWrites.breaches(namespace);
    }

    /**
     * Gives leadership and seat away, then stops intake, the protocols, agreement and the transport, and writes the
     * last state to disk; under five seconds, see {@link Shutdown}. Writes are taken until another leads, so that a
     * rolling restart fails none. Idempotent. The loop ends before the ledger is looked for: one that is being started
     * must not be left behind.
     */
    @Override
    public void close() {
        synchronized (this) {
            if (isClosed) {
                return;
            }
            isClosed = true;
        }
        Shutdown shutdown = Shutdown.begin(options.node(), System::nanoTime);
        GracefulLeave gracefulLeave = new GracefulLeave(
                voterLifecycle.self(), voterLifecycle::ledger, voterProtocol::ask, gossip::leave, threads);
        DiscoveryPoller looking = discoveryPoller;
        if (looking != null) {
            looking.close();
        }
        shutdown.await(
                Shutdown.Stage.HANDOVER,
                atMost ->
                        CompletableFuture.allOf(rollouts.abortFailed(writer, atMost), gracefulLeave.handOver(atMost)));
        shutdown.await(Shutdown.Stage.SEAT, gracefulLeave::releaseSeat);
        nodeHealth.close();
        commandSender.close();
        listenerWaits.close();
        reads.close();
        shutdown.await(Shutdown.Stage.GOODBYE, atMost -> gracefulLeave.sayGoodbye());
        threads.endLoop(shutdown.untilNanos(Shutdown.Stage.LOOP));
        readiness.end(new ClosedException("node " + options.node() + " is closed")); // if nobody on the loop said more
        CompletableFuture<Void> ledgerClosed = threads.apart(this::closeLedger);
        shutdown.await(Shutdown.Stage.LEDGER, atMost -> ledgerClosed);
        shutdown.await(Shutdown.Stage.TRANSPORT, atMost -> threads.apart(transport::close));
        local.end();
        writer.close();
        tokens.close();
        voterAdmin.close();
        surveys.close();
        rollouts.close();
        threads.disk().run(() -> local.leaveDisk(ledgerClosed), Duration.ZERO);
        threads.end(shutdown.untilNanos(Shutdown.Stage.THREADS));
        log.info("[{}] stopped at {}", options.node(), head());
        LinkedRecords.forget();
    }

    /** Only when the loop has ended, however late: it may be opening one. */
    private void closeLedger() {
        threads.awaitLoop();
        Ledger own = voterLifecycle.ledger();
        if (own != null) {
            own.close();
        }
    }

    /** The loop must know of writes, or it would sleep over their deadlines. */
    private void depart(Runnable departure) {
        threads.departures().execute(departure);
        threads.wakeLoop();
    }

    private VoterLifecycle voterLifecycle() {
        return voterLifecycle;
    }

    private void onVoters(Voters voters) {
        voterLifecycle.onVoters(voters);
    }

    private void onRefused(RejectedRequest refused) {
        local.history().onRefused(refused.proposed(), refused.request(), refused.decision());
    }

    private List<PeerId> peerIds() {
        return gossip.peers().stream().map(Member::id).toList();
    }

    /** May be asked before the node is put together: the port is open first. */
    private Optional<String> refuse(Hello hello) {
        Gossip running = gossip;
        return running == null ? Optional.empty() : running.refuse(hello);
    }

    /** The cluster's first state is on disk already where the replica starts with it: before there is a transport. */
    private void greetAgain() {
        Transport open = transport;
        if (open != null) {
            open.greetAgain();
        }
    }
}
