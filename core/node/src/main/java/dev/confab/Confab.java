package dev.confab;

import dev.confab.access.Credential;
import dev.confab.gossip.wire.Head;
import dev.confab.history.AuditPage;
import dev.confab.history.BackupRequirement;
import dev.confab.history.Comparison;
import dev.confab.history.HistoryRange;
import dev.confab.history.PastStore;
import dev.confab.internal.client.Client;
import dev.confab.internal.client.ClientSettings;
import dev.confab.internal.concurrent.CallbackQueue;
import dev.confab.internal.concurrent.PlatformThreads;
import dev.confab.internal.concurrent.WeakSlots;
import dev.confab.internal.frontend.FrontEnds;
import dev.confab.internal.frontend.StartCheck;
import dev.confab.internal.history.Backup;
import dev.confab.internal.history.BackupFile;
import dev.confab.internal.history.History;
import dev.confab.internal.history.HistoryDecryptor;
import dev.confab.internal.history.ManualBackup;
import dev.confab.internal.history.NamespaceContent;
import dev.confab.internal.history.SealedAudit;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.node.Instance;
import dev.confab.internal.node.MetricsAccess;
import dev.confab.internal.node.NettyVersions;
import dev.confab.internal.node.Node;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.node.Packaging;
import dev.confab.internal.recovery.Recoverer;
import dev.confab.internal.recovery.Restorer;
import dev.confab.internal.replica.Bundle;
import dev.confab.internal.replica.LayeredViews;
import dev.confab.internal.source.FileSourceAccess;
import dev.confab.internal.state.ScheduleIndex;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.Tokens;
import dev.confab.metrics.ConfabMetrics;
import dev.confab.model.Limit;
import dev.confab.model.Outcome;
import dev.confab.model.Pending;
import dev.confab.model.Token;
import dev.confab.rollout.Adoption;
import dev.confab.rollout.HealthCheck;
import dev.confab.rollout.PendingRestarts;
import dev.confab.rollout.RolloutStatus;
import dev.confab.rollout.Usage;
import dev.confab.runtime.ClusterReport;
import dev.confab.runtime.Connection;
import dev.confab.runtime.ConnectionListener;
import dev.confab.runtime.NewerBackups;
import dev.confab.runtime.NewestCopy;
import dev.confab.runtime.PeerListener;
import dev.confab.runtime.Recovered;
import dev.confab.runtime.Restored;
import dev.confab.runtime.UntrustedCopies;
import dev.confab.sealing.PublicSealKey;
import dev.confab.settings.Rejection;
import dev.confab.source.FileSource;
import dev.confab.source.FileSourceOptions;
import dev.confab.watch.Subscription;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A running node: the configuration in this process's memory, kept up to date with the others, and the way to change it.
 * Thread-safe.
 *
 * <p>Reads are local, and fail only for a {@linkplain Sealing sealed} value that this node cannot decrypt. Writes are agreed on by a majority of the voters and return futures. What depends on them runs on
 * a thread of this node for that, one after the other; listeners run on up to three others. Code that blocks there holds up others for
 * less than 100 ms, then a spare thread goes on with them, up to {@value CallbackQueue#BLOCKED_MAX} times; past that calls fail and say
 * which code blocks, as {@link #status} does before. So what may block for long belongs into an {@code Async} method, or a listener, with
 * an executor of the application.
 *
 * <p>With {@link ClientOptions} it is a client instead, which reads its layers through a URL. Reads, settings, listeners, freshness, its own
 * status and metrics work there. All else throws an {@link UnsupportedOperationException} at once.
 *
 * <p>All threads of a node are daemons: a process whose {@code main} returns ends, with the node open.
 */
public final class Confab implements AutoCloseable {

    private static final int SOURCES_MAX = 100;

    /** A new JVM on a busy build machine needs many seconds. */
    private static final Duration IN_MEMORY_WAIT = Duration.ofMinutes(1);

    static {
        NodeAccess.CONFAB.register(new NodeAccess() {
            @Override
            public Object startForBeans(Object options) {
                return start((ConfabOptions) options, Node::startForBeans, true);
            }

            @Override
            public Instance instance(Object confab) {
                return ((Confab) confab).instance;
            }

            @Override
            public Duration writeDeadline(Object confab) {
                return ((Confab) confab).writeDeadline;
            }
        });
    }

    private final Instance instance;
    private final Duration writeDeadline;
    private final Author self;
    private final Duration liveWithin;
    private final Duration liveStartWithin;
    private final Queue<FileSource> sources = new ConcurrentLinkedQueue<>();
    private final WeakSlots<LayeredMap> recentLayers = new WeakSlots<>();
    private final StartCheck startCheck;
    private final @Nullable FrontEnds frontEnds;
    private final Closer closer;
    private volatile @Nullable InitialValues initialValues; // only a node in memory has them
    private volatile @Nullable LayeredMap layers; // only one that was started from the environment has them

    private Confab(ConfabOptions options, Instance instance, @Nullable FrontEnds frontEnds) {
        this.instance = instance;
        this.writeDeadline = options.writeDeadline();
        this.self = new Author(WriteContext.of(instance, writeDeadline));
        this.liveWithin = options.liveWithin();
        this.liveStartWithin = options.liveStartWithin();
        this.startCheck = new StartCheck(instance, liveStartWithin);
        if (options.requiresEvidence()) {
            instance.requireEvidence();
        }
        if (options.httpApi() != null) { // its callers may read anything
            instance.reads().views().noteOpened(LayeredViews.ANY_LAYERS);
        }
        this.frontEnds = frontEnds;
        this.closer = new Closer(options.node(), instance.threads(), this::closeParts);
        if (frontEnds != null) {
            frontEnds.serve(this, instance.node(), startCheck);
        }
    }

    /**
     * Starts a node. Blocks on the disk and on binding the port, not on other nodes: one that was in a cluster before serves
     * what is on its disk at once, one that is new waits for the others in the background; see {@link #awaitReady}.
     * A client whose copy on disk came from another URL first asks the new one, which can take some seconds.
     *
     * @throws IllegalStateException where the options do not fit this machine or this data directory, or the bundle cannot be used
     * @throws UncheckedIOException where a port is in use, or the data directory cannot be written and has no copy to read
     */
    public static Confab start(ConfabOptions options) {
        Confab confab = start(options, Node::start, false);
        if (options.hasShutdownHook()) {
            confab.closer.closeOnShutdown();
        }
        return confab;
    }

    /**
     * Starts the node or the client that this process's options describe, waits until it {@linkplain #awaitReady is ready}, and closes it
     * when the JVM ends. An option such as {@code confab.seeds} is a system property, else the variable {@code CONFAB_SEEDS}, else a key
     * of the file that {@code CONFAB_CONFIG} or {@code confab.config} names. {@link #layers} then has the application's values.
     *
     * @throws IllegalArgumentException if the options name no cluster, or one of them is mistyped or not usable
     * @throws IllegalStateException as {@link #start(ConfabOptions)}, and if it is not ready within {@code confab.ready-within}
     * @throws UncheckedIOException as {@link #start(ConfabOptions)}, and if the file cannot be read
     */
    public static Confab startFromEnvironment() {
        Properties system = System.getProperties();
        Map<String, String> properties = new HashMap<>();
        for (String name : system.stringPropertyNames()) {
            properties.put(name, system.getProperty(name, ""));
        }
        return start(new EnvironmentStart(properties, System.getenv()));
    }

    /**
     * As {@link #startFromEnvironment()}, with that map in place of the system properties and the variables. It may have names of both
     * kinds, such as {@code confab.namespace} and {@code CONFAB_CONFIG}.
     */
    public static Confab startFromEnvironment(Map<String, String> environment) {
        Map<String, String> copy = Map.copyOf(environment);
        return start(new EnvironmentStart(copy, copy));
    }

    private static Confab start(EnvironmentStart start) {
        Confab confab = start.start();
        try {
            confab.closer.closeOnShutdown();
            confab.layers = start.awaitLayers(confab);
            return confab;
        } catch (RuntimeException | Error e) {
            confab.close();
            throw e;
        }
    }

    private static Confab start(ConfabOptions options, Function<NodeOptions, Node> startNode, boolean hasBeans) {
        Packaging.requireIntact();
        ClientSettings client = options.client();
        if (client != null) {
            return new Confab(options, Client.start(options.node(), client, hasBeans), null);
        }
        return NettyVersions.OWN.checkAndRun(() -> open(options, startNode));
    }

    private static Confab open(ConfabOptions options, Function<NodeOptions, Node> startNode) {
        if (options.statusPage() == null && options.httpApi() == null) {
            return new Confab(options, startNode.apply(options.node()), null);
        }
        Packaging.requireCore();
        FrontEnds frontEnds = FrontEnds.load();
        try {
            frontEnds.listen(options.statusPage(), options.httpApi());
            return new Confab(options, startNode.apply(options.node()), frontEnds);
        } catch (RuntimeException | Error e) {
            frontEnds.close();
            throw e;
        }
    }

    /**
     * Begins a new epoch on this stopped node, for a cluster that lost a majority of its voters for good: takes the newest
     * copy of living nodes and automatic backups and makes this node, when it is started next, the only voter. Voters of the epoch before that
     * come back step aside as soon as they hear of the new one, and follow. Do it on one node only: two recoveries are two
     * histories, which are never merged. Blocks for the survey, about four election timeouts, and some seconds more.
     *
     * @return what is kept, and what may be lost
     * @throws IllegalStateException if a majority answers, if another node has more, or if it was not forced (a {@link
     *     dev.confab.runtime.RecoveryNotForcedException}); nothing is changed then
     */
    public static Recovered recover(ConfabOptions options, Recovery recovery) {
        return recover(options, recovery, UntrustedCopies.refuse());
    }

    /**
     * As {@link #recover(ConfabOptions, Recovery)}, with a choice about revisions that only nodes without a voter's certificate have.
     *
     * @throws dev.confab.runtime.UntrustedCopyException if such revisions are neither trusted nor discarded, even if it is forced
     */
    public static Recovered recover(ConfabOptions options, Recovery recovery, UntrustedCopies untrusted) {
        return Recoverer.recover(options.ofMember(), recovery.survey(), recovery.isForced(), untrusted);
    }

    /**
     * Fetches the copy that a recovery would keep, to back up a cluster that has lost its voters. It joins with those options, which need no
     * data directory, and leaves again. Blocks for ten seconds or more.
     *
     * @throws dev.confab.runtime.UntrustedCopyException if followers have revisions that are neither trusted nor discarded
     * @throws dev.confab.model.NoQuorumException if no node with a copy answers
     */
    public static NewestCopy findNewestCopy(ConfabOptions options, UntrustedCopies untrusted) {
        return Recoverer.findNewestCopy(options.ofMember(), Recovery.look().survey(), untrusted);
    }

    /**
     * Puts a {@linkplain #backup backup} into the data directory of a node that was in no cluster yet. When that node is started next
     * it begins a new epoch as the only voter, with the revision after the last one in the backup; others join it. Running followers and clients
     * take the restored values. Stop the old voters first, and restore on one node only: two histories are never merged. Blocks on the disk,
     * and for up to 2 s more.
     *
     * @return what was restored
     * @throws IllegalStateException where the backup is missing, damaged or of a newer format, where the options name no data
     *     directory, or one that is in use or was in a cluster, or if an automatic backup is newer; nothing is changed then
     * @throws UncheckedIOException where the backup cannot be read or the directory cannot be written. Restore again then: nothing has
     *     begun
     */
    public static Restored restore(ConfabOptions options, Path backup) {
        return new Restorer(options.ofMember(), NewerBackups.REFUSE, 0).restore(backup);
    }

    /**
     * As {@link #restore(ConfabOptions, Path)}, from a file or from {@code s3://bucket/prefix/name.backup}. A bucket's prefix alone stands for
     * its newest backup.
     */
    public static Restored restore(ConfabOptions options, String backup) {
        return restore(options, backup, NewerBackups.REFUSE);
    }

    /** As {@link #restore(ConfabOptions, String)}, with a choice for automatic backups that are newer: those of the options, or else beside it. */
    public static Restored restore(ConfabOptions options, String backup, NewerBackups newer) {
        return restore(options, backup, newer, 0);
    }

    /**
     * As {@link #restore(ConfabOptions, String, NewerBackups)}, in an epoch whose counter is above that one. Counters come from the clock, so
     * this is needed only if a wrong clock has numbered an epoch that nodes still have.
     *
     * @throws IllegalArgumentException if no epoch can be above it
     */
    public static Restored restore(ConfabOptions options, String backup, NewerBackups newer, long aboveEpoch) {
        return new Restorer(options.ofMember(), newer, aboveEpoch).restore(backup);
    }

    /** Starts a cluster of one that listens on loopback and keeps nothing on disk. */
    public static Confab start() {
        return start(ConfabOptions.builder().build());
    }

    /** Starts a cluster of one without port and disk, for the tests of applications; ready when this returns. */
    public static Confab startInMemory() {
        Confab confab = start(ConfabOptions.builder().buildInMemory());
        confab.initialValues = InitialValues.NONE;
        return confab.awaitReady(IN_MEMORY_WAIT);
    }

    /**
     * As {@link #startInMemory()}, with the values of a {@linkplain #bundle bundle}, or the values and schemas of a directory that
     * {@code confab plan} reads. They are read once. Sealed values are left out, with a warning.
     *
     * @param profiles the active ones, for files that have documents for profiles
     * @throws IllegalStateException if the values cannot be read, or break their schema or a limit
     */
    public static Confab startInMemory(Path bundleOrDirectory, String... profiles) {
        Objects.requireNonNull(bundleOrDirectory, "bundleOrDirectory");
        Confab confab = startInMemory();
        try {
            confab.initialValues = InitialValues.read(bundleOrDirectory, List.of(profiles));
            confab.reset();
            return confab;
        } catch (RuntimeException e) {
            confab.close();
            Throwable cause = e instanceof CompletionException ? Objects.requireNonNullElse(e.getCause(), e) : e;
            throw new IllegalStateException(
                    "cannot begin with the values of " + bundleOrDirectory + ": " + cause.getMessage(), cause);
        }
    }

    /**
     * Gives a {@linkplain #startInMemory() node in memory} the values and schemas that it began with, for tests that share it. Aborts
     * rollouts, and removes labels, temporary values and scheduled changes. Blocks until listeners and Spring beans have the values.
     * The history, changed limits, listeners and file sources stay.
     *
     * @throws IllegalStateException if this node is not in memory, or a prefix was sealed; nothing is changed then
     */
    public void reset() {
        InitialValues initial = initialValues;
        if (initial == null) {
            var unused = node(); // a client says that it is one
            throw new IllegalStateException("only a node in memory can be reset, and " + this
                    + " is a real one; start it with Confab.startInMemory() or confab.in-memory=true");
        }
        new NodeReset(
                        this,
                        WriteContext.of(instance, IN_MEMORY_WAIT)
                                .because("initial values")
                                .unchecked(),
                        initial)
                .run();
        awaitListeners(IN_MEMORY_WAIT);
    }

    /**
     * Blocks until this node has a configuration to serve: when the cluster is formed or joined and this node is as new as the cluster
     * was then. A node that joins while there is no leader is ready with what its peers have.
     *
     * <p>A node that has a copy on its disk waits until the cluster has confirmed or replaced it, so that what is bound once at the start
     * is not old; but no longer than {@link ConfabOptions.Builder#liveStartWithin} says, 3 s by default, and not where all others are down. Then
     * it goes on with the copy, logs its age and never throws for that; {@link #freshness} tells which it was. A client with several addresses waits
     * up to 4 s longer while one has neither answered nor failed.
     *
     * <p>A node that shows a {@linkplain ConfabOptions.Builder#bundle bundle} when that time is over logs a warning and goes on with
     * it; {@link #isServingBundle} says so, and the switch comes by itself.
     *
     * <p>Existing settings and flags have that configuration too. If the time runs out while one is being made, this logs a warning and returns.
     *
     * <p>With {@link ConfabOptions.Builder#founders} the node must also be able to take over a vote, and a bundle does not count.
     *
     * @return this node
     * @throws IllegalStateException where it does not within that time; the message says what it waits for
     */
    public Confab awaitReady(Duration atMost) {
        long beginNanos = instance.nanoTime();
        instance.awaitReady(atMost);
        Duration left = atMost.minusNanos(instance.nanoTime() - beginNanos);
        instance.awaitLiveStart(liveStartWithin, left);
        instance.reads().awaitSettings(atMost.minusNanos(instance.nanoTime() - beginNanos));
        startCheck.awaited();
        return this;
    }

    /** Returns the namespace of that name, by convention {@code environment/tenant/application}; it need not exist yet. */
    public ConfigMap map(String namespace) {
        return self.map(namespace);
    }

    /**
     * Returns namespaces in layers: the path of all those names over each path above it, and {@link LayeredMap#GLOBAL} below them
     * all. {@code layered("prod", "acme", "orders")} reads {@code prod/acme/orders} over {@code prod/acme} over {@code prod} over
     * {@code global}. The first call for each choice of layers costs time in proportion to their keys.
     *
     * @throws IllegalArgumentException if the names make an invalid namespace, the same namespace twice, or more than 16 layers
     */
    public LayeredMap layered(String... names) {
        return LayeredMap.of(instance, names, recentLayers);
    }

    /**
     * Returns the application's values: {@code confab.namespace} over its parents, or the list in {@code confab.layers}.
     *
     * @throws IllegalStateException unless {@link #startFromEnvironment()} started this node, and found a namespace
     */
    public LayeredMap layers() {
        LayeredMap found = layers;
        if (found == null) {
            throw new IllegalStateException("layers() needs Confab.startFromEnvironment() with a namespace, and " + this
                    + " has none; set CONFAB_NAMESPACE, or name the layers with layered(...)");
        }
        return found;
    }

    /**
     * Tells that listener, on a thread for listeners, of each value that a setting, listener or Spring bean of this node does not take. What is not taken at
     * present is in {@link #status}.
     */
    public Subscription listenToRejections(Consumer<Rejection> listener) {
        return instance.reads().settings().listenToRejections(Objects.requireNonNull(listener, "listener"));
    }

    /** Returns the rules that values of that namespace have to keep; none until somebody sets some. */
    public ConfigSchema schema(String namespace) {
        return self.schema(namespace);
    }

    /** Begins a transaction over several keys or several namespaces. */
    public Transaction transaction() {
        return self.transaction();
    }

    /** Begins a rollback of namespaces, or of some keys of them, to what they were. */
    public Rollback rollback() {
        return self.rollback();
    }

    /** Begins a change that a few nodes or requests get first. */
    public Rollout rollout() {
        return self.rollout();
    }

    /** Returns the rollout of that id, to look at it, pause it, promote or abort it. */
    public RolloutControl rollout(String id) {
        return self.rollout(id);
    }

    /** The open rollouts, then the last hundred ended ones, each with the latest change first. Asks nobody. */
    public List<RolloutStatus> rollouts() {
        return node().rollouts().statuses().latest(Integer.MAX_VALUE);
    }

    /**
     * Runs that check once a second while this node has candidates of a rollout, on a thread for listeners. If it fails once, these rollouts
     * are aborted. It also runs just before the node takes candidates: if it fails then, the rollout waits until it has passed.
     * A client has candidates only with {@link ClientOptions#rollouts()}.
     *
     * @return close it to remove the check
     * @throws dev.confab.replica.BoundExceededException if there are a hundred checks already
     */
    public Subscription check(String name, HealthCheck check) {
        return instance.check(name, check);
    }

    /**
     * Returns where a server's filter reports its requests, so that rollouts are judged by them. The first call turns that check on, unless
     * {@code confab.rollout-error-rise} is {@code off}. Cheap enough to call for each request.
     */
    public Requests requests() {
        return new Requests(instance.requestLog());
    }

    /**
     * Waits until a share of the living nodes has applied a revision: their settings and Spring beans show it, and their listeners have
     * returned. Nodes that are {@linkplain #vanishedNodes cut off} do not count, nor does one that fails meanwhile and read no changed layer. It also waits for that share of the {@linkplain
     * Adoption#clients clients} whose layers the revision touches, but five seconds at most for one that does not report it.
     *
     * @param share more than 0, at most 1
     * @return a future of who applied it, who rejects it and who is silent. It also completes if all have applied or rejected it, or the time is
     *     over: see {@link Adoption#isReached}. It fails with {@link dev.confab.replica.BoundExceededException} if 600
     *     questions to all nodes are open
     */
    public CompletableFuture<Adoption> awaitApplied(long revision, double share, Duration atMost) {
        if (revision < 1) {
            throw new IllegalArgumentException("a revision must be >= 1, was " + revision);
        }
        if (!(share > 0 && share <= 1)) {
            throw new IllegalArgumentException("a share must be > 0 and at most 1, like 0.99, was " + share);
        }
        Writes.requireWait(atMost);
        return instance.calls().answer(() -> node().surveys().awaitApplied(revision, share, atMost, client -> true));
    }

    /**
     * The nodes that stopped answering within the last hour without leaving, sorted. Each has died, or runs behind a partition with old
     * values. {@link #awaitApplied} does not wait for them.
     */
    public List<String> vanishedNodes() {
        return node().cluster().vanished();
    }

    /** Asks all nodes on which keys of that namespace they have settings or listeners. */
    public CompletableFuture<Usage> usage(String namespace) {
        ConfigView.requireNamespace(namespace);
        return instance.calls().answer(() -> node().surveys().usage(namespace, key -> true));
    }

    /**
     * Asks all nodes and clients which changed keys their Spring beans take only at the next start, such as the URL of a connection pool. Such a node
     * counts as {@linkplain #awaitApplied applied} and has no {@linkplain Status#problem problem}.
     */
    public CompletableFuture<PendingRestarts> pendingRestarts() {
        return instance.calls().answer(() -> node().surveys().pendingRestarts());
    }

    /**
     * Asks all nodes who votes and what is wrong with them: the {@linkplain Status#problem problem} and the rejected values of each. Needs
     * no leader. Nodes that do not answer delay the result by a few seconds and are named in it.
     */
    public CompletableFuture<ClusterReport> inspect() {
        return instance.calls().answer(() -> node().surveys().inspect());
    }

    /**
     * Returns the way to write on behalf of somebody: {@code confab.as("alice").map("prod/acme/orders").put(...)}. Without it the node
     * writes in its own name.
     *
     * @throws IllegalArgumentException where it is not well-formed Unicode
     */
    public Author as(String author) {
        return self.as(author);
    }

    /**
     * Returns an author whose writes carry that credential's token. Only the grants of its user and groups count for them, not those of this
     * node's certificate. With a bad token they fail with an {@link dev.confab.access.InvalidTokenException}, in every mode.
     *
     * @throws IllegalStateException if this node was started without {@link dev.confab.gossip.transport.Tls#voters}
     */
    public Author as(Credential credential) {
        return new Author(
                WriteContext.of(instance, writeDeadline).as(Objects.requireNonNull(credential, "credential")));
    }

    /** Returns the cluster's grants, to read them and to change them with this node's certificate. */
    public Access access() {
        return self.access();
    }

    /**
     * Returns the encryption of that namespace and all below it.
     *
     * @throws IllegalArgumentException if the prefix has a wildcard or an empty segment
     */
    public Sealing sealing(String prefix) {
        return self.sealing(prefix);
    }

    /** The sealed prefixes that this node knows, each with its present key. */
    public SortedMap<String, PublicSealKey> sealedPrefixes() {
        SortedMap<String, PublicSealKey> keys = new TreeMap<>();
        node().reads()
                .stableState()
                .seals()
                .all()
                .forEach(seal -> keys.put(seal.prefix(), PublicSealKey.raw(seal.rawPublicKey())));
        return keys;
    }

    /**
     * What the cluster will do by itself, as far as this node knows: temporary values that end, and changes that take effect later,
     * sorted by due time. Asks nobody. What is overdue is here until it has happened: without a quorum it does not.
     */
    public List<Pending> pending() {
        return ScheduleIndex.pending(node().reads().readableState().state());
    }

    /**
     * Cancels what is pending: a scheduled change will not take effect, a temporary value becomes permanent. {@link
     * Transaction#cancel} does so on behalf of somebody, with a reason, or together with other changes.
     *
     * @return a future of {@code Committed}, or of {@code Conflict} where it has happened already, or was cancelled before
     */
    public CompletableFuture<Outcome> cancel(Pending pending) {
        return transaction().cancel(pending).commit();
    }

    /**
     * Waits until this node has seen all that was committed anywhere before the call. A read of a map, a setting or a flag after it is
     * linearizable. A decoder that hangs delays it once, until that setting is {@linkplain Status#rejectedValues reported} as late.
     * An earlier write of this node that was {@linkplain dev.confab.model.IndeterminateWriteException indeterminate} is then applied already, or never will be.
     *
     * @return a future of the revision; fails with {@link dev.confab.model.NoQuorumException} if no leader answers
     */
    public CompletableFuture<Long> sync() {
        return instance.calls()
                .answer(() -> PlatformThreads.get(() -> node().syncs().ofSettings(writeDeadline)));
    }

    /**
     * How far this node has come. Two nodes with equal heads hold the same configuration. A bundle has no head: while it is
     * what is read, this says how much of the cluster's history has come, as a rule nothing. The head of a client has no hash chain.
     */
    public Head head() {
        return instance.reads().position().head();
    }

    /** Where this node's view comes from and how old it is at most. */
    public Freshness freshness() {
        if (instance.reads().isShowingBundle()) { // asked first: a bundle that is lifted now has a state in its place
            return new Freshness.Bundled();
        }
        State state = instance.reads().position();
        if (state.revision() == 0) {
            return new Freshness.Defaults();
        }
        return instance.health()
                .viewAge()
                .map(age -> age.compareTo(liveWithin) <= 0 ? new Freshness.Live(age) : new Freshness.Delayed(age))
                .orElseGet(() -> new Freshness.Disk(instance.wallTimeSince(state.time())));
    }

    /**
     * Blocks until this node's view is live and its settings show it, or that time is over, or this node is closed, or the thread is interrupted, which it
     * stays then. Throws for none of these.
     *
     * @return what the view is then
     */
    public Freshness awaitLive(Duration atMost) {
        long beginNanos = instance.nanoTime();
        instance.health().awaitViewAge(liveWithin, atMost);
        instance.reads().awaitSettings(atMost.minusNanos(instance.nanoTime() - beginNanos));
        return freshness();
    }

    /**
     * Blocks until the listeners of this node were told of all that was written before the call, here or on any other node, and have
     * returned: for tests, in place of a pause. Those to keys, prefixes, namespaces and layers count, and those to settings, also if they
     * run on an executor of the application, and so do Spring beans until they have taken or rejected the change.
     * {@code orders.put("timeout", "5s"); confab.awaitListeners(Duration.ofSeconds(5));}
     *
     * <p>A client waits only for what the node has that answers it. If that node may lag, call {@link #awaitAtLeast} first.
     *
     * @return this node
     * @throws IllegalStateException if they do not within that time; the message says which
     */
    public Confab awaitListeners(Duration atMost) {
        instance.awaitListeners(Writes.requireDeadline(atMost));
        return this;
    }

    /**
     * Blocks until the history of this node reaches back as far as those of some other nodes: one that just joined begins with the present
     * state and gets what was before within moments. Throws neither if the time is over before nor if the thread is interrupted, which it
     * stays then. With {@link ConfabOptions.Builder#historyOnDemand} it returns true at once, since each read fetches what it needs.
     *
     * @return whether it does
     * @throws IllegalStateException if the history is off on this node
     */
    public boolean awaitHistory(Duration atMost) {
        return node().history().awaitEarlier(atMost);
    }

    /** How this node stands to its cluster. */
    public Connection connection() {
        return instance.health().connection();
    }

    /**
     * Calls that listener, on a thread for listeners, when {@link #connection} changes, in order. One that is slow by more than a
     * thousand events misses the oldest.
     *
     * @throws IllegalStateException where there are a thousand such listeners already
     */
    public Subscription listenToConnection(ConnectionListener listener) {
        return instance.health().listenToConnection(Objects.requireNonNull(listener, "listener"));
    }

    /**
     * The place of this node's view, to be handed to another process, or another request, that shall see no less: see {@link
     * #awaitAtLeast(Token, Duration)}.
     */
    public Token token() {
        return Tokens.of(instance.reads().position());
    }

    /**
     * Waits until this node's maps, settings and flags have what the token's sender read or wrote; pulls what it misses.
     *
     * @return a future of the newest revision that they have, at once if they have the token's already. It fails with {@link
     *     dev.confab.model.StaleViewException} where it is not that new in time; with {@link
     *     dev.confab.model.IndeterminateWriteException} where the cluster was recovered since the token was given, for what it
     *     stands for may be lost; with {@link dev.confab.replica.BoundExceededException} where ten thousand wait already; with {@link
     *     dev.confab.model.ClosedException} where this node is closed
     * @throws IllegalArgumentException where the token is of another cluster
     */
    public CompletableFuture<Long> awaitAtLeast(Token token, Duration atMost) {
        Objects.requireNonNull(token, "token");
        Writes.requireWait(Objects.requireNonNull(atMost, "atMost"));
        return instance.calls().answer(() -> instance.awaitAtLeast(token, atMost));
    }

    /**
     * As {@link #awaitAtLeast(Token, Duration)}, with the token's text.
     *
     * @throws IllegalArgumentException also where it is no token; the message says whether it was cut, changed, or never was one
     */
    public CompletableFuture<Long> awaitAtLeast(String token, Duration atMost) {
        return awaitAtLeast(Token.parse(Objects.requireNonNull(token, "token")), atMost);
    }

    /** The names of all namespaces that ever had a key, sorted. */
    public List<String> namespaces() {
        return node().reads().stableState().namespaceNames().stream()
                .filter(name -> !SystemNamespaces.isReserved(name))
                .toList();
    }

    /** All namespaces as they were at that revision, each read when it is asked for; see {@link ConfigMap#at(long)}. */
    public PastStore at(long revision) {
        node().reads().views().noteOpened(LayeredViews.ANY_LAYERS);
        return node().decryptor().open(node().history().at(revision));
    }

    /** All namespaces as they were at that moment, by the time that is written into each commit. */
    public PastStore at(Instant time) {
        node().reads().views().noteOpened(LayeredViews.ANY_LAYERS);
        return node().decryptor().open(node().history().at(time));
    }

    /**
     * Who did what, where, when and why, in all namespaces, newest first, from this node's history. A node that votes
     * also tells what was refused, by a limit, a rule or a condition: the last thousand that it heard of since its start. What a call itself
     * refuses, as a key that no cluster takes, gets into no audit. Reads files where the node has a disk. With the history on demand, it
     * may block while it fetches commits from peers.
     *
     * @throws dev.confab.history.HistoryUnavailableException if the history is on demand, and no peer sends it
     * @throws IllegalStateException where the history is off on this node
     * @throws UncheckedIOException where a file cannot be read
     */
    public AuditPage audit(HistoryRange range) {
        AuditPage stored = node().history().audit(range);
        return new SealedAudit(node().replica().state()).hide(stored);
    }

    /** What differs between two namespaces as they are now. */
    public Comparison diff(String from, String to) {
        State state = node().reads().stableState();
        return node().decryptor()
                .compare(
                        new HistoryDecryptor.Side(from, from, NamespaceContent.of(state, from)),
                        new HistoryDecryptor.Side(to, to, NamespaceContent.of(state, to)));
    }

    /**
     * Publishes files, now and whenever they change, until the source or this node is closed. Nodes that follow the same files
     * publish once. Does not block: what a file is and says is found out on the source's thread.
     *
     * @throws IllegalStateException where a hundred are followed already
     */
    public FileSource publishFrom(FileSourceOptions options) {
        sources.removeIf(FileSource::isClosed);
        if (sources.size() >= SOURCES_MAX) {
            throw new IllegalStateException("a node must follow at most " + SOURCES_MAX + " sources, " + this
                    + " does already; let one follow a directory");
        }
        FileSource source = FileSourceAccess.SOURCE.get().start(options, new SourceTarget(node(), writeDeadline));
        sources.add(source);
        return source;
    }

    /**
     * Writes all namespaces to one checksummed file, in place of what was there, for an application to ship and to name in {@link
     * ConfabOptions.Builder#bundle}. The values are in it, without their history, and in the clear unless they are sealed. In place of a
     * temporary value it has the one beneath. Blocks on the disk.
     *
     * @throws IllegalStateException where this node has no configuration of its own; see {@link #awaitReady}
     * @throws UncheckedIOException where it cannot be written; then the old file is still there
     */
    public void bundle(Path file) {
        requireReady("a bundle");
        try {
            Bundle.write(file, node().replica().state());
        } catch (IOException e) {
            throw new UncheckedIOException("file must be writable, was " + file + " (" + e + ")", e);
        }
    }

    /**
     * Writes all namespaces, labels and what else the cluster agreed on, the history as far as this node has it without a gap, and its
     * copies of labelled revisions to one checksummed file, in place of what was there; see {@link #restore}. It is of one revision, and
     * the values are in it in the clear unless they are sealed. Only its owner can read a new file. Commits go on meanwhile. Blocks on the
     * disk, and for up to 30 s while this node is still fetching its history.
     *
     * @return the revision that it holds
     * @throws IllegalStateException if this node has no configuration of its own (see {@link #awaitReady}), if it has no history or is
     *     still fetching it, or if the file is a backup of another cluster; then the old file is still there
     * @throws UncheckedIOException where it cannot be written; then the old file is still there
     */
    public long backup(Path file) {
        return backup(file, BackupRequirement.HISTORY);
    }

    /** As {@link #backup(Path)}. If only the values are required, it takes as much of the history as there is now. */
    public long backup(Path file, BackupRequirement required) {
        requireReady("a backup");
        try (Backup backup = takeBackup(required)) {
            ManualBackup.write(file, backup, required);
            return backup.state().revision();
        }
    }

    private Backup takeBackup(BackupRequirement required) {
        History history = node().history();
        if (!history.isOn()) {
            return Backup.of(node().replica().state());
        } else if (required == BackupRequirement.VALUES_ONLY) {
            return history.availableBackup(BackupFile.TEMPORARY);
        }
        return ManualBackup.whenFilled(history, node().cluster().peers().isEmpty());
    }

    private void requireReady(String what) {
        if (!node().isReady()) {
            throw new IllegalStateException("node " + node().cluster().self().id()
                    + " has no configuration of its own to write " + what + " of; wait with awaitReady(...)");
        }
    }

    /** Whether this was started with {@link ClientOptions}, and so only reads its layers. */
    public boolean isClient() {
        return instance.asNode().isEmpty();
    }

    /** Whether what is read on this node comes out of its bundle; see {@link #head}. */
    public boolean isServingBundle() {
        return instance.reads().isShowingBundle();
    }

    /** What this node knows of itself and of the cluster. */
    public Status status() {
        return PlatformThreads.get(() -> Status.of(instance, freshness()));
    }

    /**
     * The metrics of this node, also after {@link #close}: {@code confab.metrics().prometheusText()} is what Prometheus scrapes.
     */
    public ConfabMetrics metrics() {
        return MetricsAccess.METRICS.get().of(instance);
    }

    /** The other nodes that this one knows, by name, those that are gone among them for a day. */
    public List<PeerStatus> peers() {
        return PeerStatus.of(node());
    }

    /**
     * Calls that listener, on a thread for listeners, when a node joins, leaves, fails or comes back, as far as this node knows;
     * and where this node votes, or is about to, also when a node gets a vote or loses it, this one among them. Others can ask
     * {@link #peers} who votes.
     * One that is slow by more than a thousand events misses the oldest, and {@link #peers} has the present state always.
     *
     * @throws IllegalStateException where there are a thousand such listeners already
     */
    public Subscription listenToPeers(PeerListener listener) {
        return node().cluster().listen(Objects.requireNonNull(listener, "listener"));
    }

    /**
     * Makes a node a voter: it takes over the log first, without a vote. It needs a data directory. To have more voters than
     * {@link ConfabOptions.Builder#voters} says is allowed; an even number of them gains nothing, and one loses its vote again after {@link ConfabOptions.Builder#voterPatience}.
     * The leader does not move this vote to {@linkplain ConfabOptions.Builder#spreadVoters spread the voters}.
     *
     * @param node its name
     * @return a future that completes when it votes. It fails with {@link dev.confab.model.NoQuorumException} where no leader
     *     answers, with {@link dev.confab.model.ClosedException} where this node is closed meanwhile, and with another exception
     *     that says why the leader does not, or that it may still come about
     */
    public CompletableFuture<Void> promote(String node) {
        return self.promote(node);
    }

    /**
     * Takes its vote from a node, which goes on following. Another gets it, where one is there that can. The leader keeps its
     * own until it has handed over: see {@link #transferLeadership}. The node does not get a vote back only to spread the voters.
     *
     * @return a future that completes when it votes no more, and fails as that of {@link #promote}; where too few of the other
     *     voters are reached, it fails and nothing is changed
     */
    public CompletableFuture<Void> demote(String node) {
        return self.demote(node);
    }

    /**
     * Raises the cluster's protocol version, its "rules", to the newest of this release. A leader raises a version below 6 by itself.
     * Afterwards, releases that do not support the version cannot vote. These are not the rules for values of {@link #schema}.
     *
     * @return a future that completes when the voters have the newest rules of this release. It fails, and nothing is changed, if a voter is
     *     away or too old: the message names them
     */
    public CompletableFuture<Void> upgradeRules() {
        return self.upgradeRules();
    }

    /**
     * Changes one of the limits that the cluster was {@linkplain ConfabOptions.Builder#limit founded} with. What exceeds it already
     * stays, and cannot grow.
     *
     * @return a future of the outcome
     * @throws IllegalArgumentException if that limit cannot be changed, or not to that
     */
    public CompletableFuture<Outcome> changeLimit(Limit limit, long max) {
        return self.changeLimit(limit, max);
    }

    /**
     * Lets another voter lead, once it has all that this leader has. Writes wait meanwhile.
     *
     * @return a future that completes when it leads, and fails as that of {@link #promote}; the leader leads on then
     */
    public CompletableFuture<Void> transferLeadership(String node) {
        return self.transferLeadership(node);
    }

    /**
     * Who leads, as far as this node knows. Does not block. A follower forgets a leader that has stopped leading; it then returns none and
     * asks the voters, so that a later call has the new one.
     */
    public Optional<String> leader() {
        return node().cluster().findLeader().getNow(Optional.empty()).map(Object::toString);
    }

    /**
     * Says goodbye to the others, stops the node within {@link ConfabOptions.Builder#closeWithin} and frees its port, its threads and its data directory. Writes that are under way
     * fail. Reads, {@link #status} and {@link #awaitReady} go on, from the last state; later writes fail with {@link dev.confab.model.ClosedException}. Idempotent.
     * With {@link ConfabOptions.Builder#founders} or {@link #startFromEnvironment()} a shutdown hook calls it, and a second caller waits for the first.
     */
    @Override
    public void close() {
        closer.close();
    }

    /** @throws UnsupportedOperationException on a client */
    private Node node() {
        return instance.node();
    }

    private void closeParts() {
        if (frontEnds != null) {
            frontEnds.close();
        }
        sources.forEach(FileSource::stop);
        instance.close();
    }

    /** The node's name and where it has come to. */
    @Override
    public String toString() {
        return "Confab[" + instance.name() + " at " + head() + "]";
    }
}
