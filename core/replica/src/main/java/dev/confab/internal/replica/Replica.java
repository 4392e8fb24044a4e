package dev.confab.internal.replica;

import dev.confab.gossip.wire.Chain;
import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.wire.Epochs;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.Continuations;
import dev.confab.internal.state.State;
import dev.confab.internal.state.Timeline;
import dev.confab.internal.state.codec.CommitCodec;
import dev.confab.internal.supervision.Supervisor;
import dev.confab.internal.text.Log;
import dev.confab.model.ChainMismatchException;
import dev.confab.replica.BoundExceededException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * This node's copy of the configuration. Commits are applied in revision order, without gaps and without repeats, and never
 * backwards. What contradicts the copy is an alarm: it is refused and reported, never merged.
 *
 * <p>With each step the new state is published first, then the observers are told, then the futures of {@link #reached} are
 * completed: whoever was told finds the state in place, and an event is never ahead of it.
 *
 * <p>Confined to the node loop, except for {@link #state}, {@link #appliedCommits}, {@link #reached}, {@link #after}, {@link #commit},
 * {@link #clash} and {@link #close}, which any thread may call.
 */
public final class Replica implements ReplicaView {

    private static final Log log = Log.of(Replica.class);

    private final PeerId node;
    private final Clock clock;
    private final RecentCommits recent;
    private final RevisionWaiters revisionWaiters;
    private final ReplicaObservers observers;
    private final LongAdder appliedCommits = new LongAdder();
    private final Object publishing = new Object();
    private Consumer<Error> onError = error -> log.error("an observer is behind until the next commit", error);
    private @Nullable Epoch refused;
    private volatile State state;
    private volatile @Nullable Head clash;

    /**
     * @param node for the log
     * @param initial where the copy starts: what {@link DiskCopy#load} found, or {@link State#EMPTY}
     * @param clock says when a commit arrived, for those who ask; decides nothing
     */
    public Replica(PeerId node, State initial, ReplicaLimits limits, Clock clock) {
        this.node = node;
        this.observers = new ReplicaObservers(node);
        this.clock = clock;
        this.state = initial;
        this.recent = new RecentCommits(limits, initial.head());
        this.revisionWaiters = new RevisionWaiters(limits.waitersMax(), initial);
    }

    /** As the other, by the system's clock. */
    public Replica(PeerId node, State initial, ReplicaLimits limits) {
        this(node, initial, limits, Clock.systemUTC());
    }

    @Override
    public PeerId node() {
        return node;
    }

    /** The present state: one volatile read, from any thread. */
    @Override
    public State state() {
        return state;
    }

    /** As {@link #state}, but waits until the observers have it too. Thread-safe; hold no lock that an observer needs. */
    public State observedState() {
        synchronized (publishing) {
            return state;
        }
    }

    /** How many commits were applied since the start; those that came within a snapshot do not count. Thread-safe. */
    public long appliedCommits() {
        return appliedCommits.sum();
    }

    /** Adds an observer, told after those that were added before; it hears of what comes from now on. */
    @Override
    public void observe(ReplicaObserver observer) {
        observers.add(observer, state());
    }

    /** Reports an observer's {@code Error} there from now on; its repairs catch that observer up. */
    public void superviseBy(Supervisor supervisor) {
        onError = supervisor.watch("the replica")::failed;
        supervisor.addRepair(() -> publish(null, state));
    }

    /** Applies the commit if it is the next one. Like {@link #offer(Commit, byte[])} for a commit that is not encoded yet. */
    public ApplyResult offer(Commit commit) {
        return offer(commit, null);
    }

    /**
     * Applies the commit if it is the next one and its chain follows.
     *
     * @param encoded the commit's bytes as they came, kept as they are and passed on to peers; null to encode it here
     */
    public ApplyResult offer(Commit commit, byte @Nullable [] encoded) {
        requireNotTelling();
        ApplyResult place = placeOf(commit);
        if (place != ApplyResult.APPLIED) {
            return place;
        }
        State after;
        try {
            after = state.apply(commit);
        } catch (ChainMismatchException e) {
            alarm(commit.head(), e.getMessage());
            return ApplyResult.CLASH;
        }
        apply(commit, encoded == null ? CommitCodec.encode(commit) : encoded, after);
        return ApplyResult.APPLIED;
    }

    /**
     * Takes a commit from this node's own ledger, which has applied it to a state of the same head: equal heads mean equal
     * states, so the new state is taken as it is, and both share their memory. Anywhere else it is offered like any other.
     *
     * @param from the head to which the ledger applied the commit
     * @param after where that led
     */
    public ApplyResult take(Head from, Commit commit, byte[] encoded, State after) {
        if (!state.head().equals(from)
                || commit.revision() != from.revision() + 1) { // the second: a recovery's first commit
            return offer(commit, encoded);
        }
        requireNotTelling();
        apply(commit, encoded, after);
        return ApplyResult.APPLIED;
    }

    /**
     * Takes a whole state, as a snapshot brings it, if that lies ahead and {@linkplain Timeline.Place#isReachedOrReplaced may replace} this copy. The recent commits are
     * forgotten; observers hear of one jump.
     *
     * @return whether it did; if not, nothing has changed
     */
    public boolean jump(State newer) {
        Head before = state.head();
        boolean hasJumped = advance(newer);
        if (hasJumped) {
            log.info("[{}] takes a snapshot at {} in place of {}", node, newer.head(), before);
        }
        return hasJumped;
    }

    /** As {@link #jump}, without a line in the log: for a client, all of whose steps are jumps. */
    public boolean advance(State newer) {
        requireNotTelling();
        State before = state;
        if (clashes(newer.head(), before.head())) {
            alarm(newer.head(), "the same epoch counter with another id");
            return false;
        }
        if (!before.head().isBehind(newer.head())) {
            return false;
        }
        if (!new Timeline(newer).locate(before.head()).isReachedOrReplaced()) {
            refused = newer.head().epoch();
            return false;
        }
        replace(newer);
        return true;
    }

    /**
     * Takes that state without the checks of {@link #advance}. A client calls it to switch to another history, whose heads cannot be
     * compared with those of the old one.
     */
    public void replace(State other) {
        requireNotTelling();
        recent.reset(other.head());
        clash = null;
        publish(null, other);
    }

    /** For a client, whose rollouts come and go without a commit: takes that state if it has the present head. */
    public void amend(State other) {
        requireNotTelling();
        if (other.head().equals(state.head())) {
            publish(null, other);
        }
    }

    /**
     * Takes the first commit of a later epoch where it follows this very copy, as on the node whose copy was recovered or restored:
     * for its observers one commit more, and no jump. The recent commits are forgotten all the same: peers, whose copies may be
     * other ones, shall take a snapshot.
     *
     * @return whether it did; if not, nothing has changed
     */
    public boolean goOn(Commit first) {
        requireNotTelling();
        State before = state;
        if (first.head().epoch().compareTo(before.head().epoch()) <= 0 || clashes(first.head(), before.head())) {
            return false;
        }
        State after;
        try {
            after = before.apply(first);
        } catch (ChainMismatchException e) {
            return false; // it follows another copy
        }
        log.info("[{}] goes on at {} after {}", node, first.head(), before.head());
        recent.reset(first.head());
        clash = null;
        appliedCommits.increment();
        publish(first, after);
        return true;
    }

    /**
     * Returns a future of a state that has at least that revision and of which all observers were told. It completes on the
     * node loop: whoever hands it to an application moves on to another thread first. Give it a deadline: a revision that
     * never comes is waited for until {@link #close}. It fails with {@link BoundExceededException} where too many wait.
     *
     * @param revision of the present epoch
     */
    public CompletableFuture<State> reached(long revision) {
        return revisionWaiters.reached(revision);
    }

    /** If they are absent, a peer needs a snapshot. */
    @Override
    public Optional<List<RecentCommit>> after(long revision, long bytesMax) {
        return recent.after(revision, bytesMax);
    }

    /** The commit of that revision; absent where it is not among the recent ones. */
    public Optional<RecentCommit> commit(long revision) {
        return recent.at(revision);
    }

    /** Whether that head is known to be of an epoch that neither replaces this copy nor is replaced by it. */
    public boolean isRival(Head other) {
        int byEpoch = other.epoch().compareTo(state.head().epoch());
        return byEpoch < 0
                ? !new Timeline(state).locate(other).isReachedOrReplaced()
                : clashes(other, state.head()) || (byEpoch > 0 && other.epoch().equals(refused));
    }

    /** The first head that contradicted this copy, until a jump replaces the copy. Present means: an operator is needed. */
    public Optional<Head> clash() {
        return Optional.ofNullable(clash);
    }

    /** Fails the futures that wait, and those that would come to wait, with that reason. Idempotent. */
    public void close(RuntimeException reason) {
        revisionWaiters.close(reason);
    }

    private void apply(Commit commit, byte[] encoded, State after) {
        recent.add(RecentCommit.of(state, commit, encoded, clock.instant()));
        appliedCommits.increment();
        publish(commit, after);
    }

    private ApplyResult placeOf(Commit commit) {
        if (Continuations.continues(commit, state.head())) {
            return ApplyResult.APPLIED;
        }
        ApplyResult place = placeOf(commit.head(), state.head());
        if (place == ApplyResult.CLASH) {
            alarm(commit.head(), "another timeline at that revision or epoch");
        }
        return place;
    }

    private ApplyResult placeOf(Head offered, Head own) {
        if (clashes(offered, own)) {
            return ApplyResult.CLASH;
        }
        int byEpoch = own.revision() == 0 ? 0 : offered.epoch().compareTo(own.epoch());
        if (byEpoch != 0) {
            return byEpoch < 0 ? ApplyResult.KNOWN : ApplyResult.GAP;
        }
        if (offered.revision() > own.revision()) {
            return offered.revision() == own.revision() + 1 ? ApplyResult.APPLIED : ApplyResult.GAP;
        }
        Chain chain = recent.chainAt(offered.revision());
        return chain == null || chain.equals(offered.chain()) ? ApplyResult.KNOWN : ApplyResult.CLASH;
    }

    /** The empty copy has no epoch of its own that another could clash with. */
    private static boolean clashes(Head offered, Head own) {
        return own.revision() > 0 && Epochs.clash(offered.epoch(), own.epoch());
    }

    private void alarm(Head offered, @Nullable String why) {
        if (clash == null) {
            clash = offered;
            log.warn(
                    "[{}] refused {}, which contradicts its own {}: {}; compare the heads of the voters, then replace the"
                            + " copy that differs from their majority (further ones are refused and not logged)",
                    node,
                    offered,
                    state.head(),
                    why);
        }
    }

    /** An observer that offered would have the others hear of the second step before the first. */
    private void requireNotTelling() {
        if (Thread.holdsLock(publishing)) {
            throw new IllegalStateException("an observer must not offer to the replica from inside");
        }
    }

    /** Publishing the present state again repairs the observers. Futures wait until all of them have it, so a writer reads its write. */
    private void publish(@Nullable Commit commit, State after) {
        State before = state;
        try {
            synchronized (publishing) {
                state = after;
                if (after == before) {
                    observers.repair(after);
                } else {
                    observers.tell(before, commit, after);
                }
            }
            revisionWaiters.tell(after);
        } catch (Error e) {
            onError.accept(e);
        }
    }
}
