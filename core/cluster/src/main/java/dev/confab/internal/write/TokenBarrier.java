package dev.confab.internal.write;

import dev.confab.gossip.wire.Epoch;
import dev.confab.internal.concurrent.SerialExecutor;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaObserver;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.State;
import dev.confab.internal.state.Timeline;
import dev.confab.internal.state.Tokens;
import dev.confab.model.ClosedException;
import dev.confab.model.IndeterminateWriteException;
import dev.confab.model.RequestId;
import dev.confab.model.StaleViewException;
import dev.confab.model.Token;
import dev.confab.replica.BoundExceededException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Who waits for this node's view to come to a token's place: the replica, and then what the caller reads from it.
 * Thread-safe; the node loop does not take its lock.
 */
public final class TokenBarrier implements ReplicaObserver {

    /** How many may wait at a time. */
    static final int WAITS_MAX = 10_000;

    private static final RequestId NO_REQUEST = new RequestId(0, 0);

    private final Replica replica;
    private final CatchUp catchUp;
    private final NodeThreads threads;
    private final NavigableMap<Place, Wait> waits = new ConcurrentSkipListMap<>();

    /** Those whose place the replica has come to. */
    private final Set<Wait> reached = ConcurrentHashMap.newKeySet();

    private long sequence;
    private Epoch looked = Epoch.NONE; // confined to the loop
    private boolean isClosed;

    /** Sorted by what must be reached, so that a commit looks at those only that are due. */
    private record Place(long epochCounter, long revision, long sequence) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            int byEpoch = Long.compare(epochCounter, other.epochCounter);
            int byRevision = byEpoch != 0 ? byEpoch : Long.compare(revision, other.revision);
            return byRevision != 0 ? byRevision : Long.compare(sequence, other.sequence);
        }
    }

    private record Wait(Token token, LongFunction<CompletableFuture<Long>> shown, CompletableFuture<Long> future) {}

    public TokenBarrier(Replica replica, CatchUp catchUp, NodeThreads threads) {
        this.replica = replica;
        this.catchUp = catchUp;
        this.threads = threads;
        replica.observe(this);
        threads.supervisor().addRepair(this::look);
    }

    /**
     * Waits, and pulls what is missing.
     *
     * @param shown completes with the newest revision that the caller can read, once it can read that one. Asked for on the loop when
     *     the replica has it, and cancelled at the deadline
     * @return a future of the view's revision, which completes as those of {@link Writer} do
     * @throws IllegalArgumentException where the token is of another cluster
     */
    public CompletableFuture<Long> await(Token token, Duration atMost, LongFunction<CompletableFuture<Long>> shown) {
        Wait wait = new Wait(token, shown, new CompletableFuture<>());
        requireThisCluster(token, replica.state());
        Place place = enter(wait);
        if (place != null) {
            threads.watchdog().watch(wait.future, atMost, why -> notReached(token, atMost));
            SerialExecutor.Timer timer = threads.later(atMost, () -> giveUp(place, wait, atMost));
            wait.future.whenComplete((revision, failure) -> {
                timer.cancel();
                leave(place, wait);
            });
            threads.loop().execute(() -> {
                settle(place, wait, replica.state()); // what came before it was entered
                pull(token);
            });
        }
        return wait.future;
    }

    private StaleViewException notReached(Token wanted, Duration waited) {
        return new StaleViewException(
                "the view did not come to " + wanted.toPlainString() + " within " + waited.toMillis() + " ms, it is at "
                        + Tokens.of(replica.state()).toPlainString() + "; try again, or read what is there",
                null);
    }

    @Override
    public void onApplied(State before, Commit commit, State after) {
        lookSoon();
    }

    @Override
    public void onJumped(State before, State after) {
        lookSoon();
    }

    /** Nobody waits any more. */
    public void close() {
        List<Wait> left;
        synchronized (this) {
            isClosed = true;
            left = new ArrayList<>(waits.values());
            left.addAll(reached);
            waits.clear();
            reached.clear();
        }
        left.forEach(wait -> fail(wait, closed()));
    }

    /** Null where it was refused. */
    private synchronized @Nullable Place enter(Wait wait) {
        if (isClosed) {
            fail(wait, closed());
            return null;
        }
        int others = waits.size() + reached.size();
        if (others >= WAITS_MAX) {
            fail(wait, new BoundExceededException("tokens", WAITS_MAX, others + 1L, "await fewer at a time"));
            return null;
        }
        Place place = new Place(wait.token.epochCounter(), wait.token.revision(), sequence++);
        waits.put(place, wait);
        return place;
    }

    private void leave(Place place, Wait wait) {
        waits.remove(place);
        reached.remove(wait);
    }

    /** When all who show something have been told of the step, each in its turn. */
    private void lookSoon() {
        if (!waits.isEmpty()) {
            threads.loop().execute(this::look);
        }
    }

    /** Those of a place before the view's, and those of which it cannot be said any more. On the loop, between two steps. */
    private void look() {
        State state = replica.state();
        Epoch epoch = state.head().epoch();
        // In an epoch that is new here, those of another with the same counter have nothing to wait for, however far
        // ahead they are.
        long farthest = epoch.equals(looked) ? state.revision() : Long.MAX_VALUE;
        looked = epoch;
        Map<Place, Wait> due = new TreeMap<>(waits.headMap(new Place(epoch.counter(), farthest, Long.MAX_VALUE), true));
        due.forEach((place, wait) -> settle(place, wait, state));
    }

    private void settle(Place place, Wait wait, State state) {
        // Added first, so that a close finds it in one of the two.
        if (isSettled(wait, state) && reached.add(wait) && waits.remove(place) == null) {
            reached.remove(wait); // it has left meanwhile
        }
    }

    /** Returns whether all is said, or will be once this node shows it. On the loop. */
    private boolean isSettled(Wait wait, State state) {
        Timeline.Place place = new Timeline(state).locate(wait.token);
        if (place == Timeline.Place.REACHED) {
            complete(wait, state.revision());
        } else if (place == Timeline.Place.OTHER_CLUSTER) {
            fail(wait, anothers(wait.token));
        } else if (!place.isYetToCome()) {
            fail(wait, superseded(wait.token, Tokens.of(state)));
        }
        return !place.isYetToCome();
    }

    private void pull(Token token) {
        State state = replica.state();
        if (state.revision() > 0 && new Timeline(state).locate(token) == Timeline.Place.AHEAD) {
            catchUp.missing(token.revision());
        }
    }

    private void giveUp(Place place, Wait wait, Duration waited) {
        leave(place, wait);
        fail(wait, notReached(wait.token, waited));
    }

    private void complete(Wait wait, long revision) {
        CompletableFuture<Long> all = wait.shown.apply(wait.token.revision());
        wait.future.whenComplete((told, failure) -> all.cancel(false)); // at its deadline
        all.whenComplete((readable, failure) -> {
            if (failure == null) {
                wait.future.complete(Math.min(revision, readable));
            }
        });
    }

    private void fail(Wait wait, RuntimeException cause) {
        wait.future.completeExceptionally(cause);
    }

    private static void requireThisCluster(Token token, State state) {
        if (state.settings().isFounded() && !Tokens.isOf(token, state.settings())) {
            throw anothers(token);
        }
    }

    private static IllegalArgumentException anothers(Token token) {
        return new IllegalArgumentException(
                "the position token " + token + " is of another cluster than this node; it is valid only in its own");
    }

    private static IndeterminateWriteException superseded(Token token, Token present) {
        return new IndeterminateWriteException(
                NO_REQUEST,
                "the position token is " + token.toPlainString()
                        + ", and the cluster was recovered since, this node is at "
                        + present.toPlainString()
                        + ": whether its write was kept is not known. Check the values",
                null);
    }

    private static ClosedException closed() {
        return new ClosedException("this node is closed; start another");
    }
}
