package dev.confab.internal.client;

import dev.confab.internal.gossip.AgeClock;
import dev.confab.internal.health.ClientHealth;
import dev.confab.internal.health.Health;
import dev.confab.internal.health.Liveness;
import dev.confab.internal.local.LocalState;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.local.PeerRejections;
import dev.confab.internal.local.Readiness;
import dev.confab.internal.node.Instance;
import dev.confab.internal.node.MissingLayers;
import dev.confab.internal.node.Node;
import dev.confab.internal.node.OverrideLog;
import dev.confab.internal.proxy.ProxySettings;
import dev.confab.internal.rollout.ClientTrials;
import dev.confab.internal.rollout.RequestLog;
import dev.confab.internal.settings.LinkedRecords;
import dev.confab.internal.state.State;
import dev.confab.internal.text.Log;
import dev.confab.internal.write.ListenerWaits;
import dev.confab.internal.write.TokenBarrier;
import dev.confab.model.ClosedException;
import dev.confab.model.Token;
import dev.confab.rollout.HealthCheck;
import dev.confab.watch.Subscription;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * An application that reads its layers through the HTTP API of a node. It has a node's replica and all that reads from it, but the
 * replica holds an excerpt, which the {@link Poller} advances. It opens no port, and has nothing of gossip or Raft. Thread-safe.
 */
public final class Client extends Instance {

    private static final Log LOG = Log.of(Client.class);

    private final List<String> layers;
    private final String urls;
    private final Upstreams upstreams;
    private final Optional<ExcerptFile> file;
    private final Readiness readiness;
    private final Fetcher fetcher;
    private final Poller poller;
    private final ExtraFetches extraFetches;
    private final ReturnProbes returnProbes;
    private final ClientTrials trials;
    private final Reporter reporter;
    private final ClientSettings.Reports reports;
    private final ClientStart start;
    private final ClientHealth health;
    private final ContactProblem contact;
    private final Liveness liveness;
    private final MissingLayers missingLayers;
    private final OverrideLog overrideLog;
    private final TokenBarrier tokens;
    private final ListenerWaits listenerWaits;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private Client(
            NodeOptions options,
            ClientSettings settings,
            NodeThreads threads,
            Upstreams upstreams,
            Optional<ExcerptFile> file) {
        super(
                options,
                threads,
                LocalState.over(
                        file.map(copy -> FirstState.of(copy, upstreams, settings, options, threads))
                                .orElse(State.EMPTY),
                        options,
                        threads));
        this.layers = settings.layers();
        this.reports = settings.reports();
        this.urls = ApiUrl.join(settings.urls());
        this.upstreams = upstreams;
        this.file = file;
        this.readiness = new Readiness(name().name(), new PeerRejections(System::nanoTime));
        this.fetcher = new Fetcher(upstreams, settings, options, local, threads, file, AgeClock.system());
        this.poller = new Poller(fetcher, threads, options.liveWithin(), new SplittableRandom(), this::afterPoll);
        this.extraFetches = new ExtraFetches(fetcher, threads, this::afterExtraFetch);
        this.returnProbes = new ReturnProbes(
                upstreams, settings, options, local.replica(), fetcher.historySwitch(), threads, () -> {
                    var unused = extraFetches.fetch(Duration.ZERO);
                });
        boolean takesPart = settings.rollouts() == ClientSettings.Rollouts.CANDIDATES;
        this.trials = new ClientTrials(
                options, reads, threads, file.filter(copy -> takesPart).map(ExcerptFile::trialsPath), System::nanoTime);
        this.reporter = new Reporter(
                upstreams,
                settings,
                options,
                reads,
                threads,
                trials,
                fetcher::areRolloutsOffered,
                this::reportedProblem);
        this.health = new ClientHealth(
                options, threads, local, readiness, poller, () -> diskFailure().isPresent());
        reads.checkPositionsBy(health::isViewYoungerThan);
        this.contact = new ContactProblem(name(), urls, upstreams, poller, health, readiness);
        this.start = new ClientStart(name(), local, readiness, poller, trials, this::wallTimeSince);
        this.liveness = new Liveness(threads.supervisor(), () -> false, new SplittableRandom(), System::nanoTime);
        this.missingLayers = new MissingLayers(
                this, local.replica(), new ServedLayers(health), () -> ListedNamespaces.fetch(upstreams.current()));
        this.overrideLog = new OverrideLog(reads, readiness, threads.checks());
        this.tokens =
                new TokenBarrier(local.replica(), new CatchUpFetches(extraFetches, local.replica(), threads), threads);
        this.listenerWaits = new ListenerWaits(name().name(), atMost -> fetchNow(), reads);
    }

    /**
     * Starts a client. Blocks on the disk, and on the network only if its copy is from another URL.
     *
     * @param hasBeans whether the application's bean container follows
     */
    public static Client start(NodeOptions options, ClientSettings settings, boolean hasBeans) {
        NodeThreads threads = new NodeThreads(options.node());
        try {
            Optional<ExcerptFile> file = Optional.ofNullable(options.dataDirectory())
                    .map(directory -> new ExcerptFile(options.node(), directory, settings, threads.disk()));
            Upstreams upstreams = new Upstreams(options.node(), settings, ProxySettings.ofProcess(), new Random());
            Client client = new Client(options, settings, threads, upstreams, file);
            client.open(hasBeans);
            return client;
        } catch (RuntimeException | Error e) {
            threads.end(System.nanoTime() + options.closeWithin().toNanos());
            throw e;
        }
    }

    private void open(boolean hasBeans) {
        if (hasBeans) {
            reads.beans().expect();
        }
        readiness.waitsFor(contact::waitsFor);
        threads.step(List.of(health, missingLayers, reads, trials));
        extraFetches.refreshAfterClockJumps(poller::hasBeenServed);
        poller.start();
        LOG.info("[{}] started as a client of {}, for {}", name(), urls, String.join(", ", layers));
    }

    /** On the polling thread. */
    private void afterPoll() {
        if (!isClosed.get()) {
            threads.loop().execute(start::afterPoll);
            contact.log();
            if (poller.isServed()) {
                returnProbes.probeIfDue();
            }
            if (reports == ClientSettings.Reports.SENT) {
                reporter.afterPoll(poller.last(), fetcher.historySwitch().awaitedUrl());
            }
        }
    }

    private void afterExtraFetch() {
        if (reports == ClientSettings.Reports.SENT) {
            reporter.afterExtraFetch();
        }
    }

    @Override
    protected CompletableFuture<Void> whenCandidatesTaken() {
        return trials.whenTaken();
    }

    /** Returns the revision of the node that answers, once maps show it. */
    private CompletableFuture<Long> fetchNow() {
        return extraFetches
                .fetch(Duration.ZERO)
                .thenComposeAsync(
                        done -> {
                            long revision = local.replica().state().revision();
                            return whenInMaps().thenApply(shown -> revision);
                        },
                        threads.loop());
    }

    @Override
    public Node node() {
        throw new UnsupportedOperationException(name() + " is a client of " + urls
                + ", and only reads the present values of its layers. Writes, the history, rollouts and administration"
                + " need a node, the command line or the HTTP API");
    }

    @Override
    public Optional<Node> asNode() {
        return Optional.empty();
    }

    @Override
    public void requireHeld(String namespace) {
        if (!layers.contains(namespace)) {
            throw new IllegalArgumentException("a client holds only its layers " + String.join(", ", layers)
                    + ", and not " + namespace + "; add that to its list of layers");
        }
    }

    @Override
    public Health health() {
        return health;
    }

    @Override
    public Liveness liveness() {
        return liveness;
    }

    @Override
    public Subscription check(String name, HealthCheck check) {
        return trials.check(name, check);
    }

    @Override
    protected RequestLog watchRequests(double riseMax) {
        return trials.watchRequests(riseMax);
    }

    @Override
    public void requireEvidence() {
        trials.requireEvidence();
    }

    @Override
    public OverrideLog overrideLog() {
        return overrideLog;
    }

    @Override
    public MissingLayers missingLayers() {
        return missingLayers;
    }

    @Override
    public boolean isReady() {
        return readiness.isReady();
    }

    @Override
    public String waitsFor() {
        return readiness.waiting();
    }

    @Override
    public Optional<String> problem() {
        Optional<String> own =
                readiness.failure().or(threads.supervisor()::problem).or(threads::blocked);
        return Stream.of(
                        own,
                        contact.text(),
                        returnProbes.problem(),
                        diskFailure(),
                        local.view().problem(),
                        missingLayers.problem(),
                        trials.problem())
                .flatMap(Optional::stream)
                .reduce((first, next) -> first + "; " + next);
    }

    /** Without durations, so that like clients keep sharing one summary. */
    private String reportedProblem() {
        return threads.supervisor()
                .problem()
                .or(threads::blocked)
                .map(any -> "a thread is stuck or has failed; see the client's log")
                .or(this::diskFailure)
                .orElse("");
    }

    private Optional<String> diskFailure() {
        return file.flatMap(ExcerptFile::failure);
    }

    @Override
    public void awaitReady(Duration atMost) {
        start.awaitReady(atMost);
    }

    @Override
    public void awaitLiveStart(Duration liveMax, Duration atMost) {
        start.awaitLive(liveMax, atMost);
    }

    /** For a job that must not take its copy while a URL may still answer. Blocks for that time at most. */
    public void awaitAllAsked(Duration atMost) {
        start.awaitAllAsked(atMost);
    }

    @Override
    public void awaitListeners(Duration atMost) {
        listenerWaits.await(atMost);
    }

    @Override
    public CompletableFuture<Long> awaitAtLeast(Token token, Duration atMost) {
        return tokens.await(token, atMost, this::whenInSettings);
    }

    /** Idempotent. Takes no longer than {@code closeWithin}. */
    @Override
    public void close() {
        if (!isClosed.compareAndSet(false, true)) {
            return;
        }
        long untilNanos = System.nanoTime() + options.closeWithin().toNanos();
        trials.freeze();
        health.close();
        listenerWaits.close();
        reads.close();
        reporter.sayGoodbye(options.closeWithin());
        var unused = threads.apart(upstreams::abort); // closing a TLS connection may block
        threads.endLoop(untilNanos);
        trials.close();
        fetcher.close();
        start.end(closed());
        local.end();
        tokens.close();
        file.ifPresent(copy -> threads.disk().run(copy::flush, Duration.ZERO));
        threads.end(untilNanos);
        LOG.info("[{}] stopped at {}", name(), local.replica().state().head());
        LinkedRecords.forget();
    }

    private ClosedException closed() {
        return new ClosedException("client " + name() + " is closed");
    }
}
