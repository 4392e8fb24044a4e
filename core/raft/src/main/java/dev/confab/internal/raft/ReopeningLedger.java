package dev.confab.internal.raft;

import dev.confab.access.Denial;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.state.State;
import dev.confab.internal.state.access.Caller;
import dev.confab.internal.state.access.MissingRight;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.MissingCode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A voter that comes back by itself when its disk does. After a failure of the disk (full, broken, read-only) it steps down:
 * nothing that was not forced is trusted, the files are closed, and the ledger is opened anew from what is really there, now
 * and then until that works. The cluster goes on without it meanwhile, and reads go on everywhere. Thread-safe.
 */
public final class ReopeningLedger implements Ledger {

    /** How long it waits before it tries the disk again. */
    static final Duration PAUSE = Duration.ofSeconds(1);

    private static final Log log = Log.of(ReopeningLedger.class);

    private final PeerId self;
    private final Opener opener;
    private final BiConsumer<Runnable, Duration> later;
    private @Nullable Ledger current;
    private @Nullable Ledger newest;
    private @Nullable String failure;
    private Voters lastVoters = Voters.NONE;
    private boolean isClosed;
    private volatile boolean isStopped; // also for a ledger that is opened later

    /** Opens the ledger. Blocks on the disk. */
    @FunctionalInterface
    public interface Opener {

        /**
         * @param onDiskFailure to be called when the disk fails later
         * @throws RuntimeException where the disk fails now
         */
        Ledger open(Consumer<Throwable> onDiskFailure);
    }

    private ReopeningLedger(PeerId self, Opener opener, BiConsumer<Runnable, Duration> later) {
        this.self = self;
        this.opener = opener;
        this.later = later;
    }

    /**
     * Opens the ledger without blocking: until it is open, it knows neither a leader nor voters. If the disk fails, the next try comes
     * later.
     *
     * @param later runs a task after a delay, on a thread that may block on the disk
     */
    public static ReopeningLedger startLater(PeerId self, Opener opener, BiConsumer<Runnable, Duration> later) {
        ReopeningLedger ledger = new ReopeningLedger(self, opener, later);
        later.accept(ledger::tryAgain, Duration.ZERO);
        return ledger;
    }

    /** What is wrong with the disk, or which code is missing; absent while all is well. */
    public synchronized Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public CompletableFuture<List<Answer>> propose(Caller caller, byte[] items) {
        return current()
                .filter(open -> !isStopped)
                .map(open -> open.propose(caller, items))
                .orElseGet(ReopeningLedger::notLeader);
    }

    @Override
    public CompletableFuture<State> stopWrites() {
        isStopped = true;
        return current().map(Ledger::stopWrites).orElseGet(ReopeningLedger::notLeader);
    }

    @Override
    public List<Denial> denials() {
        return current().map(Ledger::denials).orElse(List.of());
    }

    @Override
    public void countDenial(MissingRight missing, Instant time) {
        current().ifPresent(open -> open.countDenial(missing, time));
    }

    @Override
    public Optional<PeerId> leader() {
        return current().flatMap(Ledger::leader);
    }

    @Override
    public boolean isLeader() {
        return current().filter(Ledger::isLeader).isPresent();
    }

    @Override
    public Optional<ConfirmedHead> confirmedHead() {
        return current().flatMap(Ledger::confirmedHead);
    }

    @Override
    public long term() {
        return current().map(Ledger::term).orElse(0L);
    }

    @Override
    public CompletableFuture<Boolean> handOver(Predicate<VoterId> heirs, Duration deadline) {
        return current().map(open -> open.handOver(heirs, deadline)).orElse(CompletableFuture.completedFuture(false));
    }

    /** While it is closed, those that it was last open with. */
    @Override
    public synchronized Voters voters() {
        lastVoters = current == null ? lastVoters : current.voters();
        return lastVoters;
    }

    @Override
    public CompletableFuture<Void> refreshVoters() {
        return current().map(Ledger::refreshVoters).orElse(CompletableFuture.completedFuture(null));
    }

    @Override
    public List<VoterId> caughtUp() {
        return current().map(Ledger::caughtUp).orElse(List.of());
    }

    @Override
    public CompletableFuture<Voters> change(VoterChange change, Duration deadline) {
        return current().map(open -> open.change(change, deadline)).orElseGet(ReopeningLedger::notLeader);
    }

    @Override
    public void learn(Voters heard) {
        current().ifPresent(open -> open.learn(heard));
    }

    @Override
    public void close() {
        Ledger open;
        synchronized (this) {
            isClosed = true;
            open = newest; // also one that has failed and waits to be replaced
            current = null;
        }
        if (open != null) {
            open.close();
        }
    }

    private synchronized Optional<Ledger> current() {
        return Optional.ofNullable(current);
    }

    private static <T> CompletableFuture<T> notLeader() {
        return CompletableFuture.failedFuture(new NotLeaderException(null));
    }

    /** Opens without a lock, for it may take long; one at a time, for the next try is asked for by the one before. */
    private void open() {
        Attempt attempt = new Attempt();
        Ledger opened = null;
        try {
            opened = opener.open(attempt::onDiskFailure);
        } catch (RuntimeException | Error e) {
            Optional<String> missing = MissingCode.explain(e);
            if (missing.isPresent()) {
                giveUp(missing.get(), e);
                return;
            }
            attempt.onDiskFailure(e);
        }
        attempt.take(opened);
    }

    /** Another try would fail too: the JVM does not link a class twice. */
    private synchronized void giveUp(String missing, Throwable cause) {
        failure = "this voter cannot run: " + missing;
        log.error("[{}] {}. Then restart it with the same data directory; reads go on", self, failure, cause);
    }

    private void tryAgain() {
        if (!isOver()) {
            open();
        }
    }

    private synchronized boolean isOver() {
        return isClosed;
    }

    /** Adds advice to I/O errors only: other causes, such as missing files, bring their own. */
    private static String describe(Throwable cause) {
        boolean isIoError = cause instanceof IOException || cause.getCause() instanceof IOException;
        return "the disk under the ledger failed: " + cause.getMessage()
                + (isIoError ? "; free or repair the disk" : "");
    }

    /** One opening of the ledger, until its disk fails. */
    private final class Attempt {

        private @Nullable Ledger mine;
        private boolean isOpen;
        private boolean hasFailed;
        private Duration pause = PAUSE;

        /** The opening is over; null where it failed. What failed meanwhile is replaced from here, not before. */
        private void take(@Nullable Ledger opened) {
            boolean isToBeReplaced;
            boolean isTooLate;
            synchronized (ReopeningLedger.this) {
                mine = opened;
                isOpen = true;
                isTooLate = isClosed;
                isToBeReplaced = hasFailed && !isClosed;
                newest = opened;
                if (!hasFailed && !isClosed) {
                    current = opened;
                    sayThatTheDiskIsBack();
                }
            }
            if (isTooLate && opened != null) {
                opened.close();
            } else if (isToBeReplaced) {
                later.accept(this::replace, pause);
            }
        }

        private void sayThatTheDiskIsBack() {
            if (failure != null) {
                log.info("[{}] the disk is back, this voter takes part again", self);
                failure = null;
            }
        }

        /** Called on the engine's thread, which must not wait for its own end: the ledger is closed elsewhere. */
        private void onDiskFailure(Throwable cause) {
            boolean isToBeReplaced;
            synchronized (ReopeningLedger.this) {
                if (hasFailed || isClosed) {
                    return;
                }
                hasFailed = true;
                isToBeReplaced = isOpen;
                current = null;
                if (cause instanceof VotersChangedException) {
                    pause = Duration.ZERO;
                    log.info("[{}] reopening the ledger: {}", self, cause.getMessage());
                } else if (failure == null) {
                    log.warn(
                            "[{}] the disk under the ledger failed: {}; this voter steps down and tries again every {} s,"
                                    + " reads go on. Free or repair the disk",
                            self,
                            cause.getMessage(),
                            PAUSE.toSeconds());
                }
                if (!(cause instanceof VotersChangedException)) {
                    failure = describe(cause);
                }
            }
            if (isToBeReplaced) {
                later.accept(this::replace, pause);
            }
        }

        private void replace() {
            Ledger broken;
            synchronized (ReopeningLedger.this) {
                broken = mine;
            }
            try {
                if (broken != null) {
                    broken.close();
                }
            } catch (RuntimeException e) {
                log.warn("[{}] the ledger with the failed disk did not close cleanly", self, e);
            }
            tryAgain();
        }
    }
}
