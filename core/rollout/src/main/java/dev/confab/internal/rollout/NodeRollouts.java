package dev.confab.internal.rollout;

import dev.confab.internal.concurrent.SerialExecutor;
import dev.confab.internal.context.NodeContext;
import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.local.DataDirectory;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.local.ReadPath;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.rollout.RolloutAction;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.internal.usage.Applications;
import dev.confab.internal.usage.Clients;
import dev.confab.internal.usage.MarkedSurvey;
import dev.confab.internal.usage.NodeLayerSurvey;
import dev.confab.internal.usage.Question;
import dev.confab.internal.write.Requester;
import dev.confab.internal.write.Writer;
import dev.confab.rollout.HealthCheck;
import dev.confab.rollout.RolloutStatus;
import dev.confab.watch.Subscription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** What every node does for rollouts: takes candidates, reports on them, describes them. Thread-safe unless a method says otherwise. */
public final class NodeRollouts implements Steppable {

    private final NodeContext context;
    private final ReadPath reads;
    private final MarkedSurvey survey;
    private final Applications applications;
    private final ServingNodes servingNodes;
    private final BooleanSupplier isVoter;
    private final LongSupplier nanoTime;
    private final long start;
    private final HealthChecks checks;
    private final OwnRollouts own;
    private final CandidateTrials trials;
    private final RolloutStatuses statuses;
    private final List<EndWait> endWaits = new ArrayList<>(); // confined to the node loop

    private record EndWait(String rollout, CompletableFuture<Void> over) {}

    /** Blocks on the disk. Call it before anything can change the replica. */
    public NodeRollouts(
            NodeContext context,
            ReadPath reads,
            Applications applications,
            ServingNodes servingNodes,
            BooleanSupplier isVoter,
            LongSupplier nanoTime) {
        NodeThreads threads = context.threads();
        DataDirectory directory = context.directory();
        this.context = context;
        this.reads = reads;
        this.survey = applications.nodes();
        this.applications = applications;
        this.servingNodes = servingNodes;
        this.isVoter = isVoter;
        this.nanoTime = nanoTime;
        this.start = context.gossip().self().incarnation();
        this.checks = new HealthChecks(threads.listeners(), !reads.keyring().isEmpty());
        this.own = new OwnRollouts(
                context.gossip().self(),
                context.transport()::certificate,
                context.callers()::ofCertificate,
                reads.keyring());
        this.trials = new CandidateTrials(
                own,
                CandidateTrials.Host.of(reads, threads),
                new TrialsFile(directory == null ? null : directory.path()),
                checks);
        this.statuses = new RolloutStatuses(context.replica(), reads.readableState(), context.gossip(), trials, own);
        reads.settings().reportTo(trials);
        reads.watches().reportTo(trials);
        trials.start(nanoTime.getAsLong());
        applications.answer(NodeReport.SUBJECT, question -> {
            RolloutKeys previewed = question.remaining() == 0 ? null : RolloutKeys.decode(question);
            return () -> report(previewed).encode();
        });
    }

    /** Completes when this node shows the candidates that it is to have, or has waited too long for that. On the loop. */
    public CompletableFuture<Void> whenTaken() {
        return trials.follow(nanoTime.getAsLong());
    }

    /** As {@link ReadPath#hasTold}, with the candidates that this node is to have. On the loop. */
    public boolean hasTold(long revision) {
        return mayTake() && trials.follow(nanoTime.getAsLong()).isDone() && reads.hasTold(revision);
    }

    /** A new node replays the history first, and must not take the candidates of its past rollouts. */
    private boolean mayTake() {
        return reads.hasOwnConfiguration();
    }

    @Override
    public void onTick() {
        if (mayTake()) {
            trials.onTick(nanoTime.getAsLong());
        }
        Namespace ended = reads.position().namespace(SystemNamespaces.ENDED_ROLLOUTS);
        endWaits.stream()
                .filter(wait -> ended.value(wait.rollout()) != null)
                .forEach(wait -> wait.over().complete(null));
        endWaits.removeIf(wait -> wait.over().isDone());
    }

    @Override
    public long nanosUntilDue() {
        return trials.nanosUntilDue(nanoTime.getAsLong());
    }

    public Subscription check(String name, HealthCheck check) {
        return checks.add(name, check);
    }

    public RequestLog watchRequests(double riseMax) {
        return checks.watchRequests(riseMax, nanoTime);
    }

    /** On any thread. */
    public void requireEvidence() {
        checks.requireEvidence();
    }

    public RolloutStatuses statuses() {
        return statuses;
    }

    public ClientOffers offers() {
        return new ClientOffers(context, servingNodes);
    }

    /** Asks the nodes that are to have the candidates of that rollout. On the loop. */
    public CompletableFuture<RolloutEvidence> evidence(String id) {
        State state = context.replica().state();
        RolloutRecord rollout = RolloutStatuses.require(state, id);
        List<MemberView> nodes = statuses.included(rollout);
        RolloutAccess access = own.access(state, rollout);
        RolloutKeys keys = rollout.progress().phase().isOpen()
                ? RolloutKeys.of(reads.stableState(), rollout)
                : new RolloutKeys(rollout.isForRequests(), new TreeMap<>());
        CompletableFuture<Clients> clients = servingNodes
                .ask()
                .thenCompose(done -> applications.clients(rollout.namespaces(), Question.Detail.SUMMARY));
        return Reports.ask(survey, nodes)
                .thenApply(reports -> reports.permittedBy(access)
                        .withKeysFor(access)
                        .evidence(
                                id,
                                keys,
                                nodes.stream().map(node -> node.member().id()).toList()))
                .thenCombine(clients, (ofNodes, found) -> new RolloutEvidence(rollout, keys, access, ofNodes, found));
    }

    /** Asks all nodes what a rollout would mean for them. On the loop. */
    public CompletableFuture<Forecast> forecast(Command.StartRollout start) {
        State stable = reads.stableState();
        RolloutKeys keys = RolloutKeys.ofPreview(stable, start);
        RolloutAccess access = new RolloutAccess(stable, keys.byNamespace().keySet(), context.callers()::ofCertificate);
        List<MemberView> nodes = List.copyOf(context.gossip().members().values());
        List<Member> members = nodes.stream().map(MemberView::member).toList();
        CompletableFuture<Void> announced = servingNodes.ask();
        return Reports.askAbout(keys, survey, context.gossip().applications()).thenCompose(reports -> {
            VoterRisk risk = VoterRisk.reported(
                    stable, nodes, reports.permittedBy(access), context.route().leader());
            return applications
                    .clients(keys.byNamespace().keySet(), Question.Detail.WITH_KEYS)
                    .thenCombineAsync(
                            announced,
                            (found, done) ->
                                    new Forecaster(start, keys, access, found).forecast(members, reports, risk),
                            context.threads().checks());
        });
    }

    /** How that rollout stands at its end, or after that time. On the loop. */
    public CompletableFuture<RolloutStatus> awaitEnd(String id, Duration atMost) {
        RolloutStatuses.require(context.replica().state(), id);
        CompletableFuture<Void> wait = new CompletableFuture<>();
        SerialExecutor.Timer timeout = context.threads().later(atMost, () -> wait.complete(null));
        endWaits.add(new EndWait(id, wait));
        return wait.thenApply(over -> {
            timeout.cancel();

            return statuses.of(id);
        });
    }

    /** Names a rollout whose candidates this node has given up. */
    public Optional<String> problem() {
        return trials.problem();
    }

    /**
     * Aborts the rollouts with which this node is unwell. Call it before the node leaves: afterwards the leader cannot ask it. An abort
     * needs no checks, so it is sent at any protocol version.
     */
    public CompletableFuture<Void> abortFailed(Writer writer, Duration atMost) {
        return CompletableFuture.allOf(trials.faults().entrySet().stream()
                        .map(fault -> writer.write(
                                requester(fault.getKey(), fault.getValue()),
                                Command.ControlRollout.byHand(fault.getKey(), RolloutAction.ABORT),
                                writer.deadline(atMost)))
                        .toArray(CompletableFuture<?>[]::new))
                .exceptionally(failure -> null);
    }

    private Requester requester(String rollout, String fault) {
        String reason = RolloutNote.ownReason(
                fault,
                Rollouts.find(reads.stableState(), rollout).map(this::quotedIn).orElse(List.of()));
        String self = context.options().node().name();
        Cause cause = new Cause(self, self, reason)
                .cutTo(context.replica().state().settings().limits());
        return new Requester(cause.author(), cause.reason());
    }

    /** Call it after the loop has ended. */
    public void close() {
        trials.close(nanoTime.getAsLong());
    }

    private NodeReport report(@Nullable RolloutKeys previewed) {
        Map<String, NodeReport.Finding> findings = trials.findings(reads);
        Map<String, Collection<String>> namespaces = new HashMap<>();
        Rollouts.open(reads.stableState()).forEach(rollout -> namespaces.put(rollout.id(), rollout.namespaces()));
        if (previewed != null) {
            namespaces.put(NodeReport.PREVIEW, previewed.byNamespace().keySet());
            findings.put(
                    NodeReport.PREVIEW,
                    NodeReport.Finding.preview(KeyUse.of(reads, previewed), checks.expectedCoverage()));
        }
        Set<String> layers = reads.views().namespaces();
        namespaces.values().removeIf(changed -> changed.stream().anyMatch(layers::contains));
        return new NodeReport(
                start,
                context.canVote(),
                role(),
                !checks.isEmpty(),
                reads.keyring().prefixes(),
                findings,
                quotedBy(findings),
                namespaces.keySet());
    }

    private Map<String, List<String>> quotedBy(Map<String, NodeReport.Finding> findings) {
        Map<String, List<String>> quoted = new HashMap<>();
        for (RolloutRecord rollout : Rollouts.open(reads.stableState())) {
            NodeReport.Finding finding = findings.get(rollout.id());
            if (finding != null && finding.hasText()) {
                quoted.put(rollout.id(), quotedIn(rollout));
            }
        }
        quoted.values().removeIf(List::isEmpty);
        return quoted;
    }

    /** The namespaces of this node's applications that read the rollout's. */
    private List<String> quotedIn(RolloutRecord rollout) {
        return NodeLayerSurvey.over(reads, rollout.namespaces()).stream()
                .map(layers -> layers.get(0))
                .distinct()
                .toList();
    }

    private NodeReport.Role role() {
        if (!isVoter.getAsBoolean()) {
            return NodeReport.Role.FOLLOWER;
        }
        boolean leads =
                context.route().leader().equals(Optional.of(context.options().node()));
        return leads ? NodeReport.Role.LEADER : NodeReport.Role.VOTER;
    }
}
