package dev.confab.internal.node;

import dev.confab.internal.context.NodeContext;
import dev.confab.internal.diagnosis.HealthSurvey;
import dev.confab.internal.diagnosis.RecentClients;
import dev.confab.internal.diagnosis.RecentReports;
import dev.confab.internal.diagnosis.SetupSurvey;
import dev.confab.internal.gossip.Replies;
import dev.confab.internal.gossip.Survey;
import dev.confab.internal.kubernetes.PacingSurvey;
import dev.confab.internal.local.BeanContainer.PendingRestart;
import dev.confab.internal.local.PendingFutures;
import dev.confab.internal.local.ReadPath;
import dev.confab.internal.rollout.Forecast;
import dev.confab.internal.rollout.NodeRollouts;
import dev.confab.internal.rollout.RolloutEvidence;
import dev.confab.internal.state.Command;
import dev.confab.internal.usage.AdoptionSurvey;
import dev.confab.internal.usage.Answers;
import dev.confab.internal.usage.Applications;
import dev.confab.internal.usage.ClientCount;
import dev.confab.internal.usage.ClientReports;
import dev.confab.internal.usage.Clients;
import dev.confab.internal.usage.HidingSurvey;
import dev.confab.internal.usage.KnownClient;
import dev.confab.internal.usage.LayerSurvey;
import dev.confab.internal.usage.NodeLayerSurvey;
import dev.confab.internal.usage.RecentPolls;
import dev.confab.internal.usage.Rejections;
import dev.confab.internal.usage.ReportedLayers;
import dev.confab.internal.usage.RestartSurvey;
import dev.confab.internal.usage.UsageSurvey;
import dev.confab.replica.BoundExceededException;
import dev.confab.rollout.Adoption;
import dev.confab.rollout.PendingRestarts;
import dev.confab.rollout.RolloutStatus;
import dev.confab.rollout.Usage;
import dev.confab.runtime.ClusterReport;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The questions that an application can put to all nodes, and its waits for rollouts. Thread-safe. */
public final class Surveys {

    /**
     * How many may be under way on one node. The shares of the HTTP API allow 480: two for each thread that reads, one for each that writes,
     * and 96 beside those. So no tenant reaches this, and the application has at least 120.
     */
    static final int SURVEYS_MAX = 600;

    private final Executor loop;
    private final Executor checks;
    private final NodeRollouts rollouts;
    private final Applications applications;
    final ReportedLayers reported;
    private final AdoptionSurvey adoption;
    private final UsageSurvey usage;
    private final LayerSurvey layers;
    private final NodeLayerSurvey nodeLayers;
    private final RestartSurvey restarts;
    private final HidingSurvey hiding;
    private final SealingSurvey sealing;
    private final HealthSurvey health;
    private final SetupSurvey setup;
    private final CopySurvey copies;
    private final PacingSurvey pacing;
    private final SourceSurvey sources;
    private final RecentReports recentReports;
    private final RecentClients recentClients;
    private final PendingFutures pending = new PendingFutures();

    Surveys(
            NodeContext context,
            ReadPath reads,
            Survey survey,
            Applications applications,
            NodeRollouts rollouts,
            HealthSurvey health,
            SetupSurvey setup) {
        this.loop = context.threads().loop();
        this.checks = context.threads().checks();
        this.rollouts = rollouts;
        this.applications = applications;
        this.reported = new ReportedLayers(context, reads.views(), survey);
        this.adoption = new AdoptionSurvey(context, reads, applications, reported, rollouts::hasTold);
        this.usage = new UsageSurvey(context, reads, applications);
        this.layers = new LayerSurvey(reads, applications);
        this.nodeLayers = new NodeLayerSurvey(context, reads, survey);
        this.restarts = new RestartSurvey(reads.beans(), applications);
        this.hiding = new HidingSurvey(reads, applications);
        this.sealing = new SealingSurvey(context, survey, applications, reads);
        this.health = health;
        this.setup = setup;
        this.copies = new CopySurvey(context, survey);
        this.pacing = new PacingSurvey(context, survey, System::nanoTime);
        this.sources = new SourceSurvey(context, survey, reads.views(), reported);
        this.recentReports = new RecentReports(onReport -> onLoop(() -> health.askReports(onReport)), System::nanoTime);
        this.recentClients = new RecentClients(
                () -> restarts(client -> true).thenApply(answers -> ClientCount.of(answers.clients())),
                System::nanoTime);
    }

    /** Takes a test that selects the clients. */
    public CompletableFuture<Adoption> awaitApplied(
            long revision, double share, Duration atMost, Predicate<KnownClient> isWanted) {
        return onLoop(() -> adoption.await(revision, share, atMost, isWanted));
    }

    /** May leave out the keys that are not wanted. */
    public CompletableFuture<Usage> usage(String namespace, Predicate<String> isWanted) {
        return onLoop(() -> usage.ask(namespace, isWanted));
    }

    public CompletableFuture<LayerSurvey.Result> layers(String namespace, LayerSurvey.Scope scope) {
        return onLoop(() -> layers.ask(namespace, scope));
    }

    /** See {@link NodeLayerSurvey#ask}. */
    public CompletableFuture<Map<String, List<List<String>>>> layersOf(
            Set<String> nodes, Collection<String> namespaces) {
        return onLoop(() -> nodeLayers.ask(nodes, namespaces));
    }

    /** See {@link ReportedLayers#ask}. */
    public CompletableFuture<Map<String, List<List<String>>>> reportedLayers(Collection<String> nodes) {
        return onLoop(() -> reported.ask(nodes));
    }

    /** See {@link ReportedLayers#nonReaders}. */
    public CompletableFuture<Set<String>> nonReaders(Collection<String> nodes, Predicate<String> isLayer) {
        return onLoop(() -> reported.nonReaders(nodes, isLayer));
    }

    public CompletableFuture<PendingRestarts> pendingRestarts() {
        return onLoop(() -> restarts.ask(client -> true).thenApplyAsync(RestartSurvey::listed, checks));
    }

    /** Takes a test that selects the clients. */
    public CompletableFuture<Answers<List<PendingRestart>>> restarts(Predicate<KnownClient> isWanted) {
        return onLoop(() -> restarts.ask(isWanted));
    }

    public CompletableFuture<Answers<Rejections>> rejections() {
        return onLoop(() -> applications.ask(HealthSurvey.REJECTIONS));
    }

    /** All clients, without their keys. */
    public CompletableFuture<Clients> clients() {
        return onLoop(applications::allClients);
    }

    /** Begins to count. The result blocks for half a second at most, and may be some seconds old. */
    public Supplier<ClientCount> clientCount() {
        return recentClients.count();
    }

    /** The reports that clients have sent to this node. */
    public ClientReports clientReports() {
        return applications.reports();
    }

    /** The polls that clients have sent to this node during a rollout. */
    public RecentPolls clientPolls() {
        return applications.polls();
    }

    /** Takes keys by their namespaces, and a test that selects the clients. */
    public CompletableFuture<HidingSurvey.Result> hiddenKeys(
            Map<String, ? extends Collection<String>> keys, Predicate<KnownClient> isWanted) {
        if (keys.isEmpty()) {
            return CompletableFuture.completedFuture(HidingSurvey.Result.NONE);
        }
        List<HidingSurvey.Keys> asked = HidingSurvey.examined(keys);
        return onLoop(() -> hiding.ask(asked, isWanted));
    }

    public CompletableFuture<SealingSurvey.Result> sealing(String prefix, String keyId) {
        return onLoop(() -> sealing.ask(prefix, keyId));
    }

    public CompletableFuture<ClusterReport> inspect() {
        return onLoop(health::inspect);
    }

    public CompletableFuture<SetupSurvey.Result> setup() {
        return onLoop(setup::ask);
    }

    public CompletableFuture<Replies<List<String>>> tokenFiles(List<String> prefixes) {
        return onLoop(() -> setup.askTokenFiles(prefixes));
    }

    public CompletableFuture<CopySurvey.Result> copies() {
        return onLoop(copies::ask);
    }

    public PacingSurvey pacing() {
        return pacing;
    }

    public SourceSurvey sources() {
        return sources;
    }

    public RecentReports recentReports() {
        return recentReports;
    }

    public CompletableFuture<RolloutEvidence> evidence(String rollout) {
        return onLoop(() -> rollouts.evidence(rollout));
    }

    public CompletableFuture<Forecast> forecast(Command.StartRollout start) {
        return onLoop(() -> rollouts.forecast(start));
    }

    public CompletableFuture<RolloutStatus> awaitEnd(String rollout, Duration atMost) {
        return onLoop(() -> rollouts.awaitEnd(rollout, atMost));
    }

    void close() {
        pending.close();
    }

    private synchronized <T> CompletableFuture<T> onLoop(Supplier<CompletableFuture<T>> question) {
        if (pending.size() >= SURVEYS_MAX) {
            return CompletableFuture.failedFuture(new BoundExceededException(
                    "surveysMax", SURVEYS_MAX, SURVEYS_MAX + 1L, "ask fewer questions at a time"));
        }
        return pending.of(CompletableFuture.supplyAsync(question, loop).thenCompose(Function.identity()));
    }
}
