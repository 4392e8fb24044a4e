package dev.confab.internal.node;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.concurrent.SerialExecutor;
import dev.confab.internal.health.Health;
import dev.confab.internal.health.Liveness;
import dev.confab.internal.local.LocalState;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.local.ReadPath;
import dev.confab.internal.replica.RecentCommit;
import dev.confab.internal.rollout.RequestLog;
import dev.confab.internal.settings.SettingBarrier;
import dev.confab.internal.write.ApplicationCalls;
import dev.confab.model.Token;
import dev.confab.rollout.HealthCheck;
import dev.confab.watch.Subscription;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * What runs behind a {@code Confab}: a {@link Node} of the cluster, or a client that reads through a URL. Here is what both can do. All
 * else is reached through {@link #node}, which a client refuses. Thread-safe.
 */
public abstract class Instance implements AutoCloseable {

    /** The default of {@code confab.rollout-error-rise}, for a start that reads no options. */
    public static final double ERROR_RISE_DEFAULT = 0.05;

    protected final NodeOptions options;
    protected final Clock clock = Clock.systemUTC();
    protected final NodeThreads threads;
    protected final LocalState local;
    protected final ReadPath reads;
    private final ApplicationCalls calls;
    private volatile OptionalDouble errorRiseMax = OptionalDouble.of(ERROR_RISE_DEFAULT);
    private volatile @Nullable RequestLog requestLog;

    protected Instance(NodeOptions options, NodeThreads threads, LocalState local) {
        this.options = options;
        this.threads = threads;
        this.local = local;
        this.reads = new ReadPath(options.node().name(), local, threads);
        this.calls = new ApplicationCalls(threads);
    }

    /**
     * Returns this as a node.
     *
     * @throws UnsupportedOperationException on a client
     */
    public abstract Node node();

    /** Empty on a client. For descriptions of both, which leave out what only a node has. */
    public abstract Optional<Node> asNode();

    /**
     * Checks that this instance has the values of that namespace.
     *
     * @throws IllegalArgumentException if this is a client, and that is none of its layers
     */
    public abstract void requireHeld(String namespace);

    /** The connection to the cluster, and the age of the view. */
    public abstract Health health();

    public abstract Liveness liveness();

    /** Adds a check that runs while this instance has candidates. */
    public abstract Subscription check(String name, HealthCheck check);

    /** Turns on the check of requests with that bound. Each call returns the same log. */
    protected abstract RequestLog watchRequests(double riseMax);

    /**
     * Sets by how much the share of server errors may rise with candidates. It does not turn the check on.
     *
     * @param riseMax 0.05 allows 7 % after 2 %; empty for no check
     */
    public final void limitErrorRise(OptionalDouble riseMax) {
        errorRiseMax = riseMax;
        requestLog = null;
    }

    /** Turns on the check of requests during rollouts, and returns the log that counts them; null if there is to be no check. */
    public final @Nullable RequestLog requestLog() {
        OptionalDouble riseMax = errorRiseMax;
        if (requestLog == null && riseMax.isPresent()) {
            requestLog = watchRequests(riseMax.getAsDouble());
        }
        return requestLog;
    }

    /** From now on it is pending in a rollout until a check vouches for it. */
    public abstract void requireEvidence();

    public abstract OverrideLog overrideLog();

    public abstract MissingLayers missingLayers();

    public abstract boolean isReady();

    /** What it waits for while it is not ready. */
    public abstract String waitsFor();

    /** What an operator has to act on. */
    public abstract Optional<String> problem();

    /** Blocks until there is a configuration to serve; see {@code Confab.awaitReady}. */
    public abstract void awaitReady(Duration atMost);

    /**
     * After a start with a copy on disk: blocks until the cluster has confirmed or replaced it, or waiting is of no use.
     *
     * @param liveMax how long the first call waits at most; later ones do not wait
     */
    public abstract void awaitLiveStart(Duration liveMax, Duration atMost);

    /** Blocks until the listeners were told of all that was written before; see {@code Confab.awaitListeners}. */
    public abstract void awaitListeners(Duration atMost);

    /**
     * Waits until maps and settings have the token's revision.
     *
     * @throws IllegalArgumentException if it is another cluster's
     */
    public abstract CompletableFuture<Long> awaitAtLeast(Token token, Duration atMost);

    /** Completes when this shows the candidates that it is to have, or has waited too long for that. On the loop. */
    protected abstract CompletableFuture<Void> whenCandidatesTaken();

    /** Completes when maps show all that the replica has now, and the candidates. On the loop. */
    protected final CompletableFuture<Void> whenInMaps() {
        return reads.showReplica().thenCompose(done -> whenCandidatesTaken());
    }

    /** Completes when settings show that revision of the replica too, with the newest one that they show. On the loop. */
    protected final CompletableFuture<Long> whenInSettings(long revision) {
        SettingBarrier barrier = reads.settings().barrier();
        return whenInMaps()
                .thenCompose(done -> barrier.whenShown(revision))
                .thenApply(shown -> Math.max(revision, barrier.shownRevision()));
    }

    /** As {@link #isReady}, which is for Confab's own parts; the application also needs its settings. */
    public final boolean isReadyForApplication() {
        return isReady() && reads.hasShownOwnConfiguration();
    }

    @Override
    public abstract void close();

    public final PeerId name() {
        return options.node();
    }

    /** The name that all nodes of the cluster are started with. */
    public final String clusterName() {
        return options.cluster();
    }

    /** What the application reads. */
    public final ReadPath reads() {
        return reads;
    }

    /** Empty unless that revision came as a commit, and recently. A client gets no commits. */
    public final Optional<RecentCommit> recentCommit(long revision) {
        return local.replica().commit(revision);
    }

    /** How the application gets the results of what it asks for. */
    public final ApplicationCalls calls() {
        return calls;
    }

    public final NodeThreads threads() {
        return threads;
    }

    /** Runs a task after that time, on a thread that must not run code of the application. */
    public final SerialExecutor.Timer later(Duration delay, Runnable task) {
        return threads.later(delay, () -> threads.checks().execute(task));
    }

    /** How long ago that was by this machine's wall clock; zero if it is to come. */
    public final Duration wallTimeSince(Instant time) {
        Duration elapsed = Duration.between(time, clock.instant());
        return elapsed.isNegative() ? Duration.ZERO : elapsed;
    }

    /** A clock that never goes back, for parts that are stepped from outside this one. */
    public final long nanoTime() {
        return System.nanoTime();
    }
}
