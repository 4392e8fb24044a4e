package dev.confab.internal.backup;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.history.Backup;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.state.Continuations;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.Timeline;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Lets one pod continue a cluster after its orderly end, as the only voter of the next epoch. It needs all of these:
 *
 * <ol>
 *   <li>The last voter marked the directory as closed at a head, and so promised not to lead again without a claim.
 *   <li>The newest backup has that head.
 *   <li>Neither this node nor any other that answers knows a leader or more than that backup. This finds a stale copy of the directory.
 *   <li>This pod wins the {@link Claim}.
 * </ol>
 *
 * <p>If the discovery leaves out all nodes of a living cluster, a copy of its directory passes these checks. That cluster then refuses the
 * epoch, see {@link Continuations}.
 *
 * <p>Stepped on the node loop. The steps run one at a time on the threads of the backups; the other methods are thread-safe.
 */
public final class Continuation implements Steppable {

    private static final Log log = Log.of(Continuation.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final Duration STEP_MAX = Duration.ofSeconds(60);

    /** What it needs of its node. Thread-safe. */
    public interface Host {

        /** Whether the node knows no leader, and is beginning neither a cluster nor an epoch. */
        boolean needsLeader();

        /** What was last stored, also by an earlier run of this pod. */
        Optional<ClosedEpoch> stored();

        /** Blocks until it is durable; throws {@link UncheckedIOException} if it is not. */
        void store(ClosedEpoch closed);

        /** Asks the other nodes, and returns what this one must wait for before it continues from that state. Blocks. */
        Optional<String> objection(State closed);

        /** Makes the node the only voter of that epoch. Blocks until that is durable. */
        void lead(Backup backup, Epoch next);
    }

    /** @param done completes when the claim is lost or the epoch has its first commit */
    private record Attempt(Claim claim, BackupReader.Loaded loaded, Epoch next, CompletableFuture<Void> done) {}

    private final BackupContext context;
    private final Replica replica;
    private final Host host;
    private final Random random;
    private final HeartbeatWatch watch;
    private final BackupReader reader;
    private final DirectoryJob job;
    private volatile @Nullable Attempt attempt;
    private volatile Optional<String> wait = Optional.empty();
    private volatile boolean isStopped;
    private CompletableFuture<Void> lastAttempt = CompletableFuture.completedFuture(null);

    public Continuation(BackupContext context, Replica replica, Host host, Random random) {
        this.context = context;
        this.replica = replica;
        this.host = host;
        this.random = random;
        this.reader = new BackupReader(context.directory());
        this.watch = new HeartbeatWatch(context);
        this.job = new DirectoryJob(context, STEP_MAX);
    }

    @Override
    public void onTick() {
        if (attempt != null) {
            job.shortenPause(Duration.ZERO);
        }
        if (hasWork()) {
            job.runIfDue(CHECK_INTERVAL, RETRY, this::step);
        } else {
            reader.drop();
            wait = Optional.empty();
        }
    }

    @Override
    public long nanosUntilDue() {
        return hasWork() ? job.nanosUntilDue() : NEVER;
    }

    private boolean hasWork() {
        return attempt != null || isPossible();
    }

    /** Whether this pod would continue a closed cluster. */
    boolean isPossible() {
        return !isStopped && host.needsLeader();
    }

    private void step() throws IOException {
        Attempt begun = attempt;
        if (begun != null) {
            advance(begun);
            return;
        }
        Optional<String> found = check(watch.read());
        if (found.isPresent() && !found.equals(wait)) {
            log.info("[{}] has no leader, it waits for: {}", context.node(), found.get());
        }
        wait = found;
    }

    /** Begins an attempt if all conditions hold. Returns what this pod waits for; empty if there is nothing to continue. */
    private Optional<String> check(HeartbeatWatch.Reading reading) throws IOException {
        context.directory().requireCurrent(reading.listing());
        Optional<ClosedEpoch> own = host.stored().filter(closed -> wasCutOff(closed, reading));
        Optional<StoredBackup> last = own.isPresent() ? reading.listing().newest() : reading.continuable();
        if (last.isEmpty()) {
            reader.drop();
            return missingBackup(reading);
        }
        State state = reader.read(last.get()).state();
        requireClosedThere(
                state,
                own.map(closed -> closed.head().epoch())
                        .orElseGet(() ->
                                reading.heartbeat().orElseThrow().lineage().epoch()),
                last.get());
        if (!new Timeline(state).locate(replica.state().head()).isReachedOrReplaced()) {
            return Optional.empty(); // the directory is stale, or another cluster's
        }
        Optional<String> objection = reading.isClaimed()
                ? Optional.of(
                        "another pod has claimed it, and has " + HeartbeatWatch.SILENCE.toSeconds() + " s to begin")
                : host.objection(state);
        if (objection.isEmpty()) {
            context.directory().requireWritable();
            ClosedEpoch closed = own.orElseGet(() -> ClosedEpoch.of(state, random));
            host.store(closed);
            begin(reading, state, closed.next());
        }
        return objection.map(why -> "the continuation of the cluster that closed with the backup of revision "
                + state.revision() + ": " + why);
    }

    /** Whether this pod was about to mark the directory as closed, or to lead by its claim, and nothing has happened there since. */
    private static boolean wasCutOff(ClosedEpoch own, HeartbeatWatch.Reading reading) {
        long revision = own.head().revision();
        return reading.listing()
                        .newest()
                        .filter(backup -> backup.revision() == revision)
                        .isPresent()
                && reading.heartbeat()
                        .filter(heartbeat -> heartbeat.revision() <= revision)
                        .map(heartbeat -> heartbeat.lineage().epoch())
                        .filter(epoch -> epoch.equals(own.head().epoch()) || epoch.equals(own.next()))
                        .isPresent();
    }

    private static void requireClosedThere(State state, Epoch epoch, StoredBackup file) {
        if (!state.head().epoch().equals(epoch) || state.revision() != file.revision()) {
            throw new IllegalStateException(
                    "backup " + file.file() + " must have revision " + file.revision() + " of epoch " + epoch + ", has "
                            + state.head()
                            + "; put the right file back, or delete the heartbeat beside it to found a new cluster from this one");
        }
    }

    private Optional<String> missingBackup(HeartbeatWatch.Reading reading) {
        Head own = replica.state().head();
        boolean wasContinued = reading.heartbeat()
                .filter(found -> found.lineage().epoch().compareTo(own.epoch()) > 0)
                .isPresent();
        return host.stored()
                .filter(closed -> closed.head().equals(own) && !wasContinued)
                .map(closed -> "the backup of revision " + own.revision()
                        + ", with which its cluster closed, to be the newest in " + context.directory()
                        + "; mount the directory that has it. If another cluster has taken this one's place, delete this pod;"
                        + " if the backup is lost, run confab recover");
    }

    private synchronized void begin(HeartbeatWatch.Reading reading, State state, Epoch next) {
        BackupReader.Loaded loaded = isPossible() ? reader.take().orElse(null) : null;
        if (loaded != null) {
            Lineage lineage = new Lineage(state.settings().clusterId(), next);
            Heartbeat first = new Heartbeat(lineage, context.node().name(), state.revision(), Heartbeat.Phase.OPEN);
            lastAttempt = new CompletableFuture<>();
            attempt = new Attempt(new Claim(context.directory(), reading, first), loaded, next, lastAttempt);
        }
    }

    private void advance(Attempt begun) throws IOException {
        Backup backup = begun.loaded().backup();
        boolean isOvertaken =
                !new Timeline(backup.state()).locate(replica.state().head()).isReachedOrReplaced();
        try {
            begun.claim().step();
        } finally {
            if (begun.claim().isLost() || (begun.claim().isWon() && isOvertaken)) {
                attempt = null;
                backup.close();
                begun.done().complete(null);
            }
        }
        if (begun.claim().isWon() && !isOvertaken) {
            long revision = backup.state().revision();
            host.lead(backup, begun.next());
            attempt = null;
            log.info(
                    "[{}] continues the cluster that closed at revision={}, in epoch {}; nothing was lost",
                    context.node(),
                    revision,
                    begun.next());
            var unused =
                    replica.reached(revision + 1).thenRun(() -> begun.done().complete(null));
            reader.reportMissingHistory(context, begun.loaded());
        }
    }

    /** On the last voter, after its last backup. Returns whether the directory may be marked as continuable. Blocks on the disk. */
    boolean prepareEnd(State last) {
        if (last.settings().version() < Rules.CONTINUATION) {
            return false;
        }
        Optional<String> failure = DirectoryJob.attempt(context, () -> host.store(ClosedEpoch.of(last, random)));
        failure.ifPresent(why ->
                log.warn("[{}] the next pods must found a new cluster from its last backup: {}", context.node(), why));
        return failure.isEmpty();
    }

    /** Begins no further attempt. The future completes when the last one is over, so that this pod can close in order. */
    public synchronized CompletableFuture<Void> stop() {
        isStopped = true;
        return lastAttempt;
    }

    /** What keeps this pod from continuing a closed cluster. It follows "it waits for: ". */
    public Optional<String> waitsFor() {
        return hasWork()
                ? job.failure()
                        .map(why -> "a leader, or usable backups: " + why)
                        .or(() -> wait)
                : Optional.empty();
    }
}
