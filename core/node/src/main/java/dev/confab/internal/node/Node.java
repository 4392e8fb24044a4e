package dev.confab.internal.node;

import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.backup.AwsSdk;
import dev.confab.internal.backup.Backups;
import dev.confab.internal.checks.Encryption;
import dev.confab.internal.checks.LogTimeChecks;
import dev.confab.internal.context.NodeContext;
import dev.confab.internal.diagnosis.HealthAnswer;
import dev.confab.internal.diagnosis.HealthSurvey;
import dev.confab.internal.diagnosis.HeapNote;
import dev.confab.internal.diagnosis.RejectingNodes;
import dev.confab.internal.diagnosis.SetupSurvey;
import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.gossip.transport.ShortLivedThread;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.health.AlertCounts;
import dev.confab.internal.health.ApiHealth;
import dev.confab.internal.health.ClientPolls;
import dev.confab.internal.health.Health;
import dev.confab.internal.health.InitialSync;
import dev.confab.internal.health.LeaderChanges;
import dev.confab.internal.health.LeaderReachability;
import dev.confab.internal.health.Liveness;
import dev.confab.internal.health.NodeHealth;
import dev.confab.internal.history.History;
import dev.confab.internal.history.HistoryDecryptor;
import dev.confab.internal.kubernetes.PodReadiness;
import dev.confab.internal.kubernetes.VoteEligibility;
import dev.confab.internal.local.DataDirectory;
import dev.confab.internal.local.Identity;
import dev.confab.internal.local.LocalState;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.local.PendingFutures;
import dev.confab.internal.local.ReadPath;
import dev.confab.internal.local.Readiness;
import dev.confab.internal.permissions.Permissions;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.rollout.NodeRollouts;
import dev.confab.internal.rollout.RequestLog;
import dev.confab.internal.rollout.RolloutDriver;
import dev.confab.internal.rollout.ServingNodes;
import dev.confab.internal.settings.LinkedRecords;
import dev.confab.internal.settings.SettingHub;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.codec.Sha256;
import dev.confab.internal.text.Log;
import dev.confab.internal.usage.Applications;
import dev.confab.internal.voters.VoterAdmin;
import dev.confab.internal.voters.VoterLifecycle;
import dev.confab.internal.write.BackupNotices;
import dev.confab.internal.write.CheckedWrites;
import dev.confab.internal.write.Deadline;
import dev.confab.internal.write.Requester;
import dev.confab.internal.write.SettingWaits;
import dev.confab.internal.write.Syncs;
import dev.confab.internal.write.Turn;
import dev.confab.internal.write.Writer;
import dev.confab.model.ClosedException;
import dev.confab.model.Outcome;
import dev.confab.model.Token;
import dev.confab.rollout.HealthCheck;
import dev.confab.runtime.NodeReport;
import dev.confab.settings.Rejection;
import dev.confab.watch.Subscription;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One running node: makes its parts, steps them and ends them. Hands them their clocks and random
 * sources; the transport, the ledger and the threads have their own. Thread-safe.
 */
public final class Node extends Instance {

    private static final Log log = Log.of(Node.class);

    private final Networking network;
    private final Readiness readiness;
    private final NodeContext context;
    private final RejectingNodes rejectingNodes;
    private final NodeRollouts rollouts;
    private final Writing writing;
    private final Agreement agreement;
    private final VoterAdmin voterAdmin;
    private final Permissions permissions;
    private final ClusterView cluster;
    private final NodeHealth nodeHealth;
    private final Liveness liveness;
    private final MissingLayers missingLayers;
    private final NodeProblems problems;
    private final LeaderChanges leaderChanges;
    private final AlertCounts alertCounts;
    private final Surveys surveys;
    private final OverrideLog overrideLog;
    private final WarmUp warmUp;
    private final List<Steppable> parts;
    private boolean isClosed;

    /** Parts that need a later one get it through a future, which is complete before the node hears anybody. */
    private Node(
            NodeOptions options,
            NodeThreads threads,
            LocalState local,
            CompletableFuture<Transport> transport,
            boolean isObserver) {
        super(options, threads, local);
        PeerId name = options.node();
        Random random = new SecureRandom();
        CompletableFuture<VoterLifecycle> voting = new CompletableFuture<>();
        this.network = new Networking(options, local, threads, random, voting::join);
        transport.complete(network.transport);
        // An observer collects the history for a recovery or a backup.
        // An observer fetches the history for a backup, which its heap and its bounds must not limit.
        boolean isObserverInMemory = isObserver
                && options.dataDirectory() == null
                && options.history().isOn();
        network.histories.open(local.history(), isObserverInMemory || options.fetchesHistoryOnDemand());
        this.readiness = network.readiness;
        this.context = network.context(
                clock, threads, local, !isObserver && !options.nodeMetadata().isAgent());
        ClientPolls polls = new ClientPolls(options.node().name(), System::nanoTime);
        Applications applications =
                new Applications(context, network.survey, polls::refusedNamespaces, System::nanoTime);
        ServingNodes servingNodes =
                new ServingNodes(context, network.survey, applications.nodes(), this::ownLedger, System::nanoTime);
        this.rollouts = new NodeRollouts(
                context, reads, applications, servingNodes, () -> voting.join().isVoting(), System::nanoTime);
        this.writing = new Writing(context, reads, random, this::whenMapsShow);
        this.agreement = new Agreement(context, local, network, random);
        voting.complete(agreement.lifecycle);
        this.voterAdmin =
                new VoterAdmin(writing.writer, agreement.changes, agreement.rulesUpgrade, new PendingFutures());
        this.permissions = new Permissions(context, agreement.lifecycle, writing.writer, network.tokenVerifier);
        this.cluster = new ClusterView(context, agreement.lifecycle, network.peerWatches);
        this.nodeHealth = new NodeHealth(
                context,
                local,
                agreement.lifecycle,
                network.connection,
                network.contacts,
                new LeaderReachability(context, cluster::isVoter, cluster::leader, writing.writer, System::nanoTime),
                polls);
        reads.checkPositionsBy(nodeHealth::isViewYoungerThan);
        this.liveness = new Liveness(threads.supervisor(), nodeHealth::mayHaveOnlyCopy, random, System::nanoTime);
        this.missingLayers = new MissingLayers(
                this,
                local.replica(),
                new KnownLayers(context, cluster, nodeHealth, permissions, writing.writer, System::nanoTime));
        this.problems = new NodeProblems(
                context,
                local,
                agreement.lifecycle,
                rollouts,
                permissions,
                nodeHealth,
                agreement.backups,
                missingLayers);
        this.leaderChanges = new LeaderChanges(network.route::leader);
        this.alertCounts = new AlertCounts(() -> readiness.isReady() && nodeHealth.isLive());
        local.replica().observe(alertCounts);
        SettingHub settings = reads.settings();
        this.rejectingNodes = RejectingNodes.open(
                network.gossip, network.transport, () -> settings.rejected().size(), System::nanoTime);
        Supplier<HealthAnswer> answers = healthAnswers(name, problems, settings, cluster);
        ApiHealth api = nodeHealth.api();
        HealthSurvey health =
                new HealthSurvey(context, network.survey, () -> answers.get().withNotes(api.notes()));
        SetupSurvey setup = new SetupSurvey(
                context,
                applications,
                reads.beans(),
                () -> agreement.backups.problem().isPresent(),
                api::tokenFilesIn);
        this.surveys = new Surveys(context, reads, network.survey, applications, rollouts, health, setup);
        this.overrideLog = new OverrideLog(reads, readiness, threads.checks());
        this.warmUp = WarmUp.of(options, local.replica(), nodeHealth::connection);
        this.parts = List.of(
                network.gossip,
                nodeHealth,
                missingLayers,
                leaderChanges,
                alertCounts,
                reads,
                agreement.lifecycle,
                agreement.protocol,
                agreement.leaderTasks,
                agreement.stepDownNotice,
                rollouts,
                new RolloutDriver(context, agreement.protocol, applications, random, System::nanoTime),
                surveys.reported,
                network.survey,
                warmUp,
                writing.sender);
    }

    private @Nullable Ledger ownLedger() {
        return agreement.protocol.ledger();
    }

    private CompletableFuture<Void> whenMapsShow(Writer.WaitFor waitFor) {
        return waitFor == Writer.WaitFor.CANDIDATES ? whenInMaps() : reads.showReplica();
    }

    @Override
    protected CompletableFuture<Void> whenCandidatesTaken() {
        return rollouts.whenTaken();
    }

    private static Supplier<HealthAnswer> healthAnswers(
            PeerId name, NodeProblems problems, SettingHub settings, ClusterView cluster) {
        return () -> {
            List<Rejection> rejected = settings.rejected();
            NodeReport report = new NodeReport(name.name(), problems.any(), rejected, rejected.size());
            return new HealthAnswer(report, cluster.knownVoters(), cluster.silentVoters());
        };
    }

    private void open(boolean hasBeans) {
        beginReadinessCheck(); // before others change what it looks at
        // A new node receives its first commits before the member table, so its first sync has no peer to ask.
        var unusedRetry = network.firstPeer.thenRunAsync(writing.sender::pump, threads.loop());
        network.open();
        if (hasBeans) {
            reads.beans().expect();
        }
        threads.step(Stream.concat(parts.stream(), agreement.backups.parts()).toList());
        network.startDiscovery(threads.supervisor());
        log.info("[{}] started in cluster {} at {}", options.node(), options.cluster(), network.transport.advertised());
        var unused = replica().reached(1).thenAccept(state -> HeapNote.log(options, state));
    }

    /** Returns at once; the result goes to the node's readiness. */
    private void beginReadinessCheck() {
        VoteEligibility eligibility = new VoteEligibility(context); // every node answers its question
        if (options.isReplaceable() && context.mayVote()) {
            new PodReadiness(context, local, writing.writer, agreement.lifecycle, agreement.backups.floor, eligibility)
                    .begin();
        } else {
            new InitialSync(
                            options,
                            local,
                            writing.writer,
                            context.threads(),
                            context.readiness(),
                            () -> context.peerProgress().heads().values())
                    .begin();
        }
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
    public static Node observe(NodeOptions options) {
        return start(options, true, false);
    }

    private static Node start(NodeOptions options, boolean isObserver, boolean hasBeans) {
        Sha256.digest(); // fails here if it is missing, before intact files could be set aside as unreadable
        AwsSdk.requireFor(options.backups());
        if (options.listen() != null) {
            Packaging.requireCore();
            ShortLivedThread.preload("confab-" + options.node() + "-start");
        }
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
            CompletableFuture<Transport> transport = new CompletableFuture<>();
            LocalState local = localState(options, threads, directory, transport);
            Node node = new Node(options, threads, local, transport, isObserver);
            node.open(hasBeans);
            return node;
        } catch (RuntimeException | Error e) {
            threads.end(Shutdown.begin(options, System::nanoTime).untilNanos(Shutdown.Stage.THREADS));
            if (directory != null) {
                directory.close();
            }
            throw e;
        }
    }

    private static LocalState localState(
            NodeOptions options,
            NodeThreads threads,
            @Nullable DataDirectory directory,
            CompletableFuture<Transport> transport) {
        Identity unkept = Identity.fresh(options.cluster(), options.node(), new SecureRandom().nextLong())
                .withIncarnation(System.currentTimeMillis());
        return new LocalState(options, directory, unkept, threads, () -> {
            if (transport.isDone()) { // else the cluster is known from the disk, and the first greeting names it
                transport.join().greetAgain();
            }
        });
    }

    @Override
    public Node node() {
        return this;
    }

    @Override
    public Optional<Node> asNode() {
        return Optional.of(this);
    }

    @Override
    public void requireHeld(String namespace) {
        // a node holds all
    }

    public Replica replica() {
        return local.replica();
    }

    /** How this node stands to its cluster, and how old what it shows is. */
    public NodeHealth nodeHealth() {
        return nodeHealth;
    }

    @Override
    public Health health() {
        return nodeHealth;
    }

    @Override
    public Liveness liveness() {
        return liveness;
    }

    /** How often another node led than before. */
    public long leaderChanges() {
        return leaderChanges.count();
    }

    /** The history of this node, with all commits that could be read before the call. */
    public History history() {
        var unused = replica().observedState(); // a state is published before the history gets its commit
        return local.history();
    }

    /** Whether this node has the option {@code founders}. */
    public boolean isReplaceable() {
        return options.isReplaceable();
    }

    /** Whether this node has the option {@code discovery}. */
    public boolean hasDiscovery() {
        return options.discovery() != null;
    }

    /** Empty without the option {@code backups}. */
    public Optional<Backups> backups() {
        return agreement.backups.backups;
    }

    /** For the answer to a write that has no {@link Outcome}. */
    public List<String> backupWarnings() {
        return new BackupNotices(network.route).warnings();
    }

    public boolean areBackupsFailing() {
        return agreement.backups.hasProblem();
    }

    /** Decrypts what the {@link #history} gives. */
    public HistoryDecryptor decryptor() {
        return new HistoryDecryptor(
                () -> (reads.isShowingBundle() ? reads.stableState() : replica().state()).seals(), reads.keyring());
    }

    /** The head of the replica; what the application reads may be behind it, see {@link ReadPath#position}. */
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

    @Override
    public Subscription check(String name, HealthCheck check) {
        return rollouts.check(name, check);
    }

    @Override
    protected RequestLog watchRequests(double riseMax) {
        return rollouts.watchRequests(riseMax);
    }

    @Override
    public void requireEvidence() {
        rollouts.requireEvidence();
    }

    public AlertCounts alertCounts() {
        return alertCounts;
    }

    @Override
    public OverrideLog overrideLog() {
        return overrideLog;
    }

    @Override
    public MissingLayers missingLayers() {
        return missingLayers;
    }

    /** What can be asked of all nodes. */
    public Surveys surveys() {
        return surveys;
    }

    /** What this node has of its own. */
    public LocalState local() {
        return local;
    }

    /** What can be asked for about the seats of the voters. */
    public VoterAdmin voterAdmin() {
        return voterAdmin;
    }

    public Permissions permissions() {
        return permissions;
    }

    /** How many datagrams were rejected, by reason. */
    public Map<String, Long> rejections() {
        return network.transport.rejections();
    }

    @Override
    public boolean isReady() {
        return readiness.isReady();
    }

    @Override
    public String waitsFor() {
        return readiness.waiting();
    }

    /**
     * A problem of this node itself: a permanent failure, a rejection by peers, a missing vote, its disk, a blocked callback, a rollout or sealed values.
     * For problems with the cluster see {@link NodeHealth#clusterProblem}.
     */
    public Optional<String> failure() {
        return problems.ofThisNode();
    }

    @Override
    public Optional<String> problem() {
        return problems.any();
    }

    @Override
    public void awaitReady(Duration atMost) {
        readiness.await(atMost, local.view().hasBundle() ? "its bundle" : null);
    }

    @Override
    public void awaitLiveStart(Duration liveMax, Duration atMost) {
        nodeHealth.awaitLiveStart(liveMax, atMost, writing.syncs::ofMaps);
    }

    /** The revision at a time that somebody read from a clock; see {@link LogTimeChecks#revisionAt}. */
    public long revisionAt(String namespace, Instant time) {
        return LogTimeChecks.revisionAt(
                replica().state().time(), time, clock.instant(), at -> history().revisionAt(namespace, at));
    }

    @Override
    public void awaitListeners(Duration atMost) {
        writing.listenerWaits.await(atMost);
    }

    @Override
    public CompletableFuture<Long> awaitAtLeast(Token token, Duration atMost) {
        return writing.tokens.await(token, atMost, this::whenInSettings);
    }

    /** As {@link #awaitAtLeast}, for Confab's own parts: waits for no code of the application. */
    public CompletableFuture<Long> awaitReplica(Token token, Duration atMost) {
        return writing.tokens.await(
                token,
                atMost,
                revision ->
                        reads.showReplica().thenApply(done -> reads.position().revision()));
    }

    public Syncs syncs() {
        return writing.syncs;
    }

    /** Checks a command, hands it to the leader, and waits for its settings; see {@link CheckedWrites}, {@link Writer} and {@link SettingWaits}. */
    public CompletableFuture<Outcome> write(Requester by, Command command, Duration atMost, Encryption encryption) {
        Deadline deadline = writing.writer.deadline(atMost);
        return writing.settingWaits.afterWrite(
                writing.checked.write(by, command, deadline, encryption), command, deadline);
    }

    /** As the other, with this node's keys. */
    public CompletableFuture<Outcome> write(Requester by, Command command, Duration deadline) {
        return write(by, command, deadline, writing.checked.encryption());
    }

    /** As {@link #write(Requester, Command, Duration)}, without a token. */
    public CompletableFuture<Outcome> write(String author, String reason, Command command, Duration deadline) {
        return write(new Requester(author, reason), command, deadline);
    }

    /** As {@link #write(Requester, Command, Duration, Encryption)}, for a write that reads first; see {@link CheckedWrites#inTurn}. */
    public CompletableFuture<Outcome> writeInTurn(
            Requester by,
            Command asOfNow,
            Duration atMost,
            Encryption encryption,
            Function<Turn, CompletableFuture<Outcome>> work) {
        Deadline deadline = writing.writer.deadline(atMost);
        return writing.settingWaits.afterWrite(
                writing.checked.inTurn(by, asOfNow, deadline, encryption, work), asOfNow, deadline);
    }

    /** How writes are checked and encrypted, for dry runs and previews. */
    public CheckedWrites writes() {
        return writing.checked;
    }

    /**
     * Gives leadership and seat away, then stops intake, the protocols, agreement and the transport, and writes the
     * last state to disk; within {@code closeWithin}, see {@link Shutdown}. Writes are taken until another leads, so that a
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
        if (context.mayVote()) {
            HistoryHandover.await(options.nodeMetadata(), local.history());
        }
        Shutdown shutdown = Shutdown.begin(options, System::nanoTime);
        GracefulLeave gracefulLeave = GracefulLeave.of(context, agreement);
        network.stopDiscovery();
        agreement.stepDownNotice.stop();
        shutdown.await(Shutdown.Stage.SEAT, atMost -> agreement.backups.stopContinuing());
        gracefulLeave.giveUpVote(shutdown, atMost -> rollouts.abortFailed(writing.writer, atMost));
        if (options.isReplaceable()) {
            shutdown.await(Shutdown.Stage.WRITES, atMost -> writing.checked.drain());
        }
        CompletableFuture<Void> lastBackup = agreement.backups.writeLast(shutdown.untilNanos(Shutdown.Stage.BACKUP));
        shutdown.await(Shutdown.Stage.BACKUP, atMost -> lastBackup);
        nodeHealth.close();
        writing.stopIntake();
        reads.close();
        shutdown.await(Shutdown.Stage.GOODBYE, atMost -> gracefulLeave.sayGoodbye());
        threads.endLoop(shutdown.untilNanos(Shutdown.Stage.LOOP));
        readiness.end(new ClosedException("node " + options.node() + " is closed")); // if nobody on the loop said more
        CompletableFuture<Void> ledgerClosed = threads.apart(agreement::closeLedger);
        shutdown.await(Shutdown.Stage.LEDGER, atMost -> ledgerClosed);
        shutdown.await(Shutdown.Stage.TRANSPORT, atMost -> threads.apart(network.transport::close));
        network.tokenVerifier.close();
        local.end();
        writing.close();
        voterAdmin.close();
        permissions.close();
        surveys.close();
        rollouts.close();
        shutdown.await(Shutdown.Stage.TRANSPORT, atMost -> lastBackup); // a slow one gets the time that is left
        if (!lastBackup.isDone()) {
            log.warn(
                    "[{}] its last backup was not written in time; check {}, or raise closeWithin",
                    options.node(),
                    options.backups());
        }
        backups().ifPresent(Backups::close);
        threads.disk().run(() -> local.leaveDisk(ledgerClosed), Duration.ZERO);
        threads.end(shutdown.untilNanos(Shutdown.Stage.THREADS));
        shutdown.await(Shutdown.Stage.THREADS, atMost -> warmUp.whenOver());
        log.info("[{}] stopped at {}", options.node(), head());
        LinkedRecords.forget();
    }
}
