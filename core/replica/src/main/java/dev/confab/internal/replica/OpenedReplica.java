package dev.confab.internal.replica;

import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.seal.Keyring;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.Continuations;
import dev.confab.internal.state.State;
import dev.confab.internal.state.codec.CommitCodec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Shows the replica with its sealed values decrypted; see {@link OpenedState}. Nothing is decrypted on the node loop: such a step, and all
 * that follow it meanwhile, go to a worker and are shown in order when they come back. So this view may lag behind the replica, and whoever
 * promises a revision to the application waits for {@link #whenShown}.
 *
 * <p>The backlog is bounded like the recent commits. What exceeds it is skipped, and observers are told of one jump in its place.
 *
 * <p>Confined to the node loop, except for {@link #state}, {@link #opened}, {@link #after}, {@link #hasCaughtUp} and {@link #close}.
 */
public final class OpenedReplica implements ReplicaView, ReplicaObserver {

    private final Replica replica;
    private final ReplicaLimits limits;
    private final Threads threads;
    private final ReplicaObservers observers;
    private final SealProblems problems;

    /** With plaintext, for listeners that resume; never for peers. */
    private final RecentCommits recent;

    private final Deque<Wait> waits = new ArrayDeque<>();
    private Total submitted = new Total(0, 0);
    private Total returned = submitted;
    private Head told;

    /** The last that was made. The worker writes it while there is a backlog, else the loop. */
    private volatile OpenedState newest;

    private volatile OpenedState shown;
    private volatile boolean hasCaughtUp;
    private volatile boolean isClosed;

    /** The node loop, and a worker that runs one task at a time, in order. */
    public record Threads(Executor loop, Executor worker) {}

    /** All steps for the worker up to some one. So each step that comes back also accounts for those that were lost before it. */
    private record Total(long steps, long weight) {}

    private record Wait(Head head, CompletableFuture<Void> shown) {}

    private OpenedReplica(Replica replica, Keyring keyring, ReplicaLimits limits, Threads threads) {
        this.replica = replica;
        this.limits = limits;
        this.threads = threads;
        this.observers = new ReplicaObservers(replica.node());
        this.problems = new SealProblems(replica.node());
        this.recent = new RecentCommits(limits, replica.state().head());
        this.newest = OpenedState.of(keyring, replica.state());
        this.shown = newest;
        this.told = newest.stored().head();
    }

    /** Decrypts what the replica has in the caller's thread. Call it before anything can change the replica. */
    public static OpenedReplica over(Replica replica, Keyring keyring, ReplicaLimits limits, Threads threads) {
        OpenedReplica opened = new OpenedReplica(replica, keyring, limits, threads);
        if (replica.state().revision() > 0) {
            opened.onCaughtUp();
        }
        replica.observe(opened);
        return opened;
    }

    @Override
    public PeerId node() {
        return replica.node();
    }

    @Override
    public State state() {
        return shown.shown();
    }

    /** What is shown, with the stored state of the same head. */
    public OpenedState opened() {
        return shown;
    }

    @Override
    public void observe(ReplicaObserver observer) {
        observers.add(observer, state());
    }

    @Override
    public Optional<List<RecentCommit>> after(long revision, long bytesMax) {
        return recent.after(revision, bytesMax);
    }

    /** Returns a future that completes, on the loop, when observers were told of all that the replica has now. Never after {@link #close}. */
    public CompletableFuture<Void> whenShown() {
        Head head = replica.state().head();
        if (told.equals(head)) {
            return CompletableFuture.completedFuture(null);
        }
        if (waits.isEmpty() || !waits.getLast().head().equals(head)) {
            waits.add(new Wait(head, new CompletableFuture<>()));
        }
        return waits.getLast().shown().copy();
    }

    /**
     * The node has a configuration to serve. Until then it may replay the history, whose old values must not count as last good ones, and
     * whose problems may be over.
     */
    public void onCaughtUp() {
        if (!hasCaughtUp && shown.stored().revision() > 0) {
            hasCaughtUp = true;
            problems.logAll(shown);
        }
    }

    public boolean hasCaughtUp() {
        return hasCaughtUp;
    }

    /** Ends the decryption that is under way. What is shown stays. */
    public void close() {
        isClosed = true;
    }

    @Override
    public void onApplied(State before, Commit commit, State after) {
        if (returned.equals(submitted) && newest.stored() == before && newest.isCheap(commit, after)) {
            show(before, open(before, commit, after, hasCaughtUp));
        } else {
            long weight = commit.changes().stream()
                    .mapToLong(change ->
                            change.key().length() + change.value().orElse("").length())
                    .sum();
            enqueue(before, commit, after, weight);
        }
    }

    @Override
    public void onJumped(State before, State after) {
        if (returned.equals(submitted) && after.seals().isEmpty()) {
            show(before, open(before, null, after, hasCaughtUp));
        } else {
            enqueue(before, null, after, after.bytes());
        }
    }

    @Override
    public void onRepair() {
        if (!returned.equals(submitted) || !told.equals(replica.state().head())) {
            submit(shown.stored(), null, replica.state(), 0);
        }
        observers.repair(state());
    }

    private void enqueue(State before, @Nullable Commit commit, State after, long weight) {
        long steps = submitted.steps() - returned.steps();
        long bytes = submitted.weight() - returned.weight();
        if (steps == 0 || (steps < limits.recentCommitsMax() && bytes < limits.recentBytesMax())) {
            submit(before, commit, after, weight);
        }
    }

    private void submit(State before, @Nullable Commit commit, State after, long weight) {
        Total total = new Total(submitted.steps() + 1, submitted.weight() + weight);
        submitted = total;
        boolean keepsLastGood = hasCaughtUp;
        threads.worker().execute(() -> {
            try {
                requireOpen();
                OpenedState.Step step = open(before, commit, after, keepsLastGood);
                threads.loop().execute(() -> onOpened(before, step, total));
            } catch (CancellationException e) {
                // closed meanwhile
            }
        });
    }

    /** A commit that does not follow the newest state comes after skipped ones. */
    private OpenedState.Step open(State before, @Nullable Commit commit, State after, boolean keepsLastGood) {
        OpenedState from = newest;
        OpenedState.Opening opening = from.towards(after, keepsLastGood, this::requireOpen);
        OpenedState.Step step = commit == null || from.stored() != before ? opening.jump() : opening.apply(commit);
        newest = step.after();
        return step;
    }

    private void requireOpen() {
        if (isClosed) {
            throw new CancellationException();
        }
    }

    private void onOpened(State storedBefore, OpenedState.Step step, Total total) {
        returned = total;
        show(storedBefore, step);
        if (returned.equals(submitted) && shown.stored() != replica.state()) {
            onJumped(shown.stored(), replica.state());
        }
    }

    private void show(State storedBefore, OpenedState.Step step) {
        State before = shown.shown();
        State after = step.after().shown();
        Commit commit = shown.stored() == storedBefore ? step.commit() : null;
        remember(before, commit, after);
        shown = step.after();
        if (hasCaughtUp) {
            problems.logNew(step);
        }
        observers.tell(before, commit, after);
        told = after.head();
        while (!waits.isEmpty() && wasTold(waits.getFirst().head())) {
            waits.removeFirst().shown().complete(null);
        }
    }

    /** Epochs of different clusters have no order, so a head of another epoch counts once observers are in the replica's present one. */
    private boolean wasTold(Head head) {
        return told.epoch().equals(head.epoch())
                ? told.revision() >= head.revision()
                : told.epoch().equals(replica.state().head().epoch());
    }

    /** A commit without sealed values is shared with the replica. */
    private void remember(State before, @Nullable Commit commit, State after) {
        boolean isNewEpoch = before.revision() > 0
                && !before.head().epoch().equals(after.head().epoch());
        if (commit == null || (isNewEpoch && !Continuations.continues(commit, before.head()))) {
            recent.reset(after.head());
            return;
        }
        boolean isPlain = after.seals().isEmpty()
                || commit.changes().stream().noneMatch(change -> after.seals().covers(change.namespace()));
        recent.add(replica.commit(commit.revision())
                .filter(stored -> isPlain && stored.head().equals(commit.head()))
                .orElseGet(() -> RecentCommit.of(before, commit, CommitCodec.encode(commit), commit.time())));
    }
}
