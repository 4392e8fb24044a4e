package dev.confab.internal.health;

import dev.confab.internal.replica.Replica;
import dev.confab.internal.state.State;
import dev.confab.internal.text.Log;
import dev.confab.model.ClosedException;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives a node that starts with a copy on its disk a moment to hear what is new. An application binds pool sizes and addresses once, right
 * after the start, and would keep old ones although the cluster is up. Thread-safe.
 */
final class StartupRefresh {

    /** How long all other nodes must refuse connections before nobody is waited for: they may be starting as well. */
    static final Duration NOBODY_THERE = Duration.ofSeconds(1);

    /** How many times as long a node without others may take: it waits for its own log only, and a busy machine is slow to open it. */
    static final int ALONE_FACTOR = 4;

    private static final Log log = Log.of(StartupRefresh.class);

    private final String node;
    private final Replica replica;
    private final ViewFreshness view;
    private final SeedContacts contacts;
    private final BooleanSupplier cannotVote;
    private final Clock clock;
    private final LongSupplier nanoTime;
    private final boolean hasCopy;
    private @Nullable CompletableFuture<?> answer;
    private volatile long untilNanos;

    /**
     * Call it before the node hears others: what the replica has by then is its copy.
     *
     * @param cannotVote whether something keeps this node's own ledger from confirming its view
     */
    StartupRefresh(
            String node,
            Replica replica,
            ViewFreshness view,
            SeedContacts contacts,
            BooleanSupplier cannotVote,
            Clock clock,
            LongSupplier nanoTime) {
        this.node = node;
        this.replica = replica;
        this.view = view;
        this.contacts = contacts;
        this.cannotVote = cannotVote;
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.hasCopy = replica.state().revision() > 0;
    }

    /**
     * Blocks until the view is no older than {@code bound} and has all that was committed before the first call, or there is no use in
     * waiting. Throws for none of these.
     *
     * @param liveMax how long the first call and all beside it wait together; later ones do not wait
     * @param atMost how long this call may wait
     * @param askLeader completes when this node has what the leader had; called once
     */
    void await(Duration bound, Duration liveMax, Duration atMost, Function<Duration, CompletableFuture<?>> askLeader) {
        if (!hasCopy) {
            return;
        }
        long beginNanos = nanoTime.getAsLong();
        boolean isAlone = contacts.isAlone();
        CompletableFuture<?> caughtUp =
                begin(beginNanos, isAlone ? liveMax.multipliedBy(ALONE_FACTOR) : liveMax, askLeader);
        long leftNanos = Math.min(untilNanos - beginNanos, atMost.toNanos());
        if (leftNanos <= 0) {
            return;
        }
        boolean isLive = view.await(
                bound,
                Duration.ofNanos(leftNanos),
                () -> isAlone ? cannotVote.getAsBoolean() : contacts.isNobodyThere(NOBODY_THERE));
        if (!isLive || !isDone(caughtUp, beginNanos + leftNanos - nanoTime.getAsLong())) {
            State state = replica.state();
            log.warn(
                    "[{}] begins with the copy on its disk, whose last commit is {} old; the cluster did not confirm it in time,"
                            + " and what is newer reaches listeners and settings later",
                    node,
                    age(state).truncatedTo(ChronoUnit.SECONDS));
        }
    }

    private Duration age(State state) {
        Duration age = Duration.between(state.time(), clock.instant());
        return age.isNegative() ? Duration.ZERO : age;
    }

    /** A live view may be some seconds old: who writes a value and starts a node for it wants that value. */
    private synchronized CompletableFuture<?> begin(
            long nowNanos, Duration liveMax, Function<Duration, CompletableFuture<?>> askLeader) {
        CompletableFuture<?> asked = answer;
        if (asked == null) {
            untilNanos = nowNanos + liveMax.toNanos();
            asked = liveMax.isZero() ? CompletableFuture.completedFuture(null) : askLeader.apply(liveMax);
            answer = asked;
        }
        return asked;
    }

    private static boolean isDone(CompletableFuture<?> future, long leftNanos) {
        try {
            future.get(Math.max(0, leftNanos), TimeUnit.NANOSECONDS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException e) {
            return e.getCause() instanceof ClosedException; // there is nothing more to say
        } catch (TimeoutException e) {
            return false;
        }
    }
}
