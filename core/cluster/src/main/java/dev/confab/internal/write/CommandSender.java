package dev.confab.internal.write;

import dev.confab.access.InvalidTokenException;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.concurrent.Failures;
import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.raft.Answer;
import dev.confab.internal.raft.Attempt;
import dev.confab.internal.raft.NotLeaderException;
import dev.confab.internal.raft.NotTakenException;
import dev.confab.internal.raft.StaleAttemptException;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Decision;
import dev.confab.internal.state.Request;
import dev.confab.internal.supervision.Vitals;
import dev.confab.internal.text.Log;
import dev.confab.model.ClosedException;
import dev.confab.model.LimitExceededException;
import dev.confab.model.Outcome;
import dev.confab.model.RequestId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries a node's commands to the leader, whoever that is: those that wait while one batch is under way travel together as
 * the next (group commit). One batch is under way at a time, so a node's commands are carried out in the order in which they
 * were given, except that others may overtake those whose token is still being verified. Thread-safe; stepped by {@link #onTick}.
 *
 * <p>A batch that is lost is sent again, with the same ids, until the {@link Deadline} of each command. It may still arrive later, so each
 * {@link Attempt} has a number, and the leader drops one that follows a higher one.
 */
public final class CommandSender implements Steppable {

    /** How long one attempt may take before the batch is sent again, unless the leader was slow lately. */
    static final Duration ATTEMPT_MAX = Duration.ofSeconds(1);

    /**
     * How long it may take if the leader is slow, as when many nodes write at once: what is sent again too early is more work for it, and
     * in the end it answers nobody in time.
     */
    static final Duration SLOW_ATTEMPT_MAX = Duration.ofSeconds(4);

    /** How long an attempt may take after many that timed out. */
    static final Duration RETRY_MAX = Duration.ofMinutes(1);

    private static final Log log = Log.of(CommandSender.class);
    private static final long WARNING_PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

    private final Route route;
    private final Supplier<Head> seen;
    private final LongSupplier nanoTime;
    private final Executor departures;
    private final Vitals vitals;
    private final long origin;
    private final AtomicLong sequence = new AtomicLong();
    private final PendingCommands waiting = new PendingCommands();
    private final WaitingLine line; // moves whenever the leader does something for this node
    private long warnedNanos; // when the log last said that commands wait for long
    private long attemptNanos = ATTEMPT_MAX.toNanos(); // how long the next attempt may take
    private long attempts;
    private long ticket = Attempt.NO_TICKET;
    private @Nullable Flight flight;
    private volatile Observer observer = new Observer() {};
    private boolean isPaused;
    private boolean isClosed;

    /** A batch under way, and who led when it departed. */
    private record Flight(
            Attempt attempt, List<PendingCommand> batch, long sentNanos, Duration atMost, Optional<PeerId> leader) {}

    /**
     * Makes a command sender without commands.
     *
     * @param origin random, new with each start of the node
     * @param seen the head of this node's replica
     * @param departures runs the departure of what was just submitted, at once or when more of the same is there
     */
    public CommandSender(
            Route route, long origin, Supplier<Head> seen, LongSupplier nanoTime, Executor departures, Vitals vitals) {
        this.route = route;
        this.seen = seen;
        this.nanoTime = nanoTime;
        this.departures = departures;
        this.vitals = vitals;
        this.origin = origin;
        this.line = new WaitingLine(nanoTime);
        this.warnedNanos = nanoTime.getAsLong() - WARNING_PAUSE_NANOS;
    }

    /** Is notified, with no lock held, of what happens to commands before their answers. */
    interface Observer {

        /** The leader cannot verify that token yet. */
        default void onTokenPending(BearerToken token) {}

        /** The leader has taken a part of a large command. */
        default void onPartStored() {}
    }

    void observe(Observer newObserver) {
        observer = newObserver;
    }

    /**
     * Submits a command.
     *
     * @return a future that completes on a thread of the engine or of the transport. It fails with {@code
     *     NoQuorumException} if nothing was written, with {@code IndeterminateWriteException} if that is not sure, with
     *     {@code LimitExceededException} if too many wait, with {@code ClosedException} if this node was closed before
     */
    public CompletableFuture<Answer> submit(Cause cause, BearerToken token, Command command, Deadline deadline) {
        Head head = seen.get();
        RequestId id = new RequestId(origin, sequence.incrementAndGet());
        Request request = new Request(id, head.epoch(), head.revision(), cause, command);
        PendingCommand pendingCommand =
                new PendingCommand(request, token, nanoTime.getAsLong(), deadline, sequence::incrementAndGet);
        synchronized (this) {
            if (isClosed) {
                return CompletableFuture.failedFuture(new ClosedException("this node is closed; start another"));
            }
            LimitExceededException excess = waiting.excess(pendingCommand);
            if (excess != null) {
                return CompletableFuture.failedFuture(excess);
            }
            deadline.beginStep();
            deadline.enter(line);
            waiting.addLast(pendingCommand);
        }
        departures.execute(this::pump);
        return pendingCommand.answer();
    }

    /** Fails what is past its deadline, gives up attempts that take too long, and sends again what was not taken. */
    @Override
    public void onTick() {
        long now = nanoTime.getAsLong();
        List<PendingCommand> expired = new ArrayList<>();
        int count;
        synchronized (this) {
            isPaused = false;
            if (nanosUntilDue() == NEVER) {
                return;
            }
            if (flight != null && (isOverdue(flight, now) || hasNewLeader(flight))) {
                takeBack(flight, true);
            }
            expired.addAll(waiting.takeExpired());
            if (flight != null) {
                List<PendingCommand> late = flight.batch().stream()
                        .filter(PendingCommand::isExpired)
                        .toList();
                late.forEach(PendingCommand::mayBeTaken);
                expired.addAll(late);
            }
            count = expired.size() + waiting.size();
        }
        String others = count > 1 ? ", " + count + " writes of this node waited for one" : "";
        String why = "no leader answered within the deadline" + others;
        expired.forEach(pendingCommand -> pendingCommand.fail(why));
        pump();
        warnIfSlow(now);
    }

    /** While there are commands each tick may end a deadline. */
    @Override
    public synchronized long nanosUntilDue() {
        return waiting.size() == 0 && flight == null ? NEVER : 0;
    }

    /** Logs outside the lock: a blocked log must not block those who write. */
    private void warnIfSlow(long now) {
        Optional<PendingCommand> first;
        int count;
        long bytes;
        synchronized (this) {
            first = now - warnedNanos >= WARNING_PAUSE_NANOS ? waiting.slow(now) : Optional.empty();
            warnedNanos = first.isPresent() ? now : warnedNanos;
            count = waiting.size();
            bytes = waiting.bytes();
        }
        first.ifPresent(slow -> log.warn(
                "[{}] {} writes with {} bytes wait, the first for longer than its deadline; they do not fail while the"
                        + " leader answers those before them. Wait for earlier writes before you make more",
                slow.node(),
                count,
                bytes));
    }

    private boolean isOverdue(Flight under, long now) {
        return now - under.sentNanos() > under.atMost().toNanos() && !route.isProgressing();
    }

    /** A stopped leader answers nobody; once another is known, the second that is left of the attempt is not waited for. */
    private boolean hasNewLeader(Flight under) {
        Optional<PeerId> leader = route.leader();
        return leader.isPresent() && !leader.equals(under.leader());
    }

    /** Fails what waits. Idempotent. */
    public void close() {
        List<PendingCommand> left;
        synchronized (this) {
            isClosed = true;
            left = waiting.takeAll();
            if (flight != null) {
                flight.batch().forEach(PendingCommand::mayBeTaken);
                left.addAll(flight.batch());
                flight = null;
            }
        }
        left.forEach(pendingCommand -> pendingCommand.fail("this node was closed"));
    }

    /** Sends the pending commands, unless a batch is in flight. Call it if the leader may have become reachable. */
    public void pump() {
        Flight next;
        synchronized (this) {
            next = flight == null && !isPaused ? take() : null;
            flight = next == null ? flight : next;
        }
        if (next != null) {
            Flight sent = next;
            vitals.whenComplete(deliver(sent), (answers, failure) -> onReturn(sent, answers, failure));
        }
    }

    private CompletableFuture<List<Answer>> deliver(Flight sent) {
        try {
            return route.deliver(
                    sent.attempt(),
                    BatchFactory.ofPending(sent.batch()),
                    sent.batch().get(0).token(),
                    sent.atMost());
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private @Nullable Flight take() {
        List<PendingCommand> batch = waiting.takeBatch();
        if (batch.isEmpty()) {
            return null;
        }
        // Read the ticket together with the number: with a newer ticket, this attempt could overtake a later one.
        Attempt attempt = new Attempt(origin, ++attempts, ticket);
        Optional<PeerId> leader = route.leader();
        return new Flight(
                attempt, batch, nanoTime.getAsLong(), attemptTimeout(batch.get(0), leader.isPresent()), leader);
    }

    /** Grows to half of the time that the command has waited: with a fixed limit, every attempt at a slower leader would time out. */
    private Duration attemptTimeout(PendingCommand oldest, boolean isLeaderKnown) {
        long usualNanos = isLeaderKnown ? attemptNanos : ATTEMPT_MAX.toNanos(); // other nodes say at once who leads
        long grownNanos = oldest.deadline().usedNanos() / 2;
        return Duration.ofNanos(Math.max(usualNanos, Math.min(grownNanos, RETRY_MAX.toNanos())));
    }

    private void onReturn(Flight returned, @Nullable List<Answer> answers, @Nullable Throwable failure) {
        boolean hasAnswers =
                answers != null && answers.size() == returned.batch().size();
        Throwable cause = failure == null ? null : Failures.unwrap(failure);
        if (cause instanceof TokenPendingException) {
            observer.onTokenPending(returned.batch().get(0).token());
        } else if (hasAnswers && answers.get(0).decision() instanceof Decision.PartStored) {
            observer.onPartStored();
        }
        List<Runnable> completions = new ArrayList<>();
        synchronized (this) {
            boolean isCurrent = flight == returned;
            learnPatience(returned, hasAnswers);
            if (isCurrent && cause instanceof InvalidTokenException refusal) {
                flight = null;
                line.onAnswer();
                returned.batch().forEach(pendingCommand -> completions.add(() -> pendingCommand.refuse(refusal)));
            } else if (isCurrent && cause instanceof StaleAttemptException stale && stale.ticket() != ticket) {
                ticket = stale.ticket();
                takeBack(returned, false);
            } else if (!hasAnswers && isCurrent) {
                onUnanswered(returned, cause);
                boolean isReferred = cause instanceof NotLeaderException && hasNewLeader(returned);
                if (!isReferred) {
                    return; // sent again with the next tick: whoever leads then needs a moment
                }
            } else if (hasAnswers) {
                flight = isCurrent ? null : flight;
                settle(returned, answers, isCurrent, completions);
            }
        }
        completions.forEach(Runnable::run);
        pump();
    }

    private void onUnanswered(Flight returned, @Nullable Throwable cause) {
        boolean isTokenPending = cause instanceof TokenPendingException;
        boolean isSurelyNotTaken = isTokenPending
                || cause instanceof StaleAttemptException
                || cause instanceof NotLeaderException
                || cause instanceof NotTakenException;
        takeBack(returned, !isSurelyNotTaken);
        returned.batch().forEach(pendingCommand -> pendingCommand.lastFailure(cause));
        if (isTokenPending) {
            waiting.putLast(returned.batch().get(0).token());
        }
    }

    /** A leader that was slow may be slower next time; one that does not answer at all is tried again soon at first. */
    private void learnPatience(Flight returned, boolean hasAnswers) {
        long tookNanos = nanoTime.getAsLong() - returned.sentNanos();
        long nextNanos = hasAnswers ? 4 * tookNanos : Math.max(attemptNanos, 2 * tookNanos);
        attemptNanos = Math.max(ATTEMPT_MAX.toNanos(), Math.min(nextNanos, SLOW_ATTEMPT_MAX.toNanos()));
    }

    private void settle(Flight returned, List<Answer> answers, boolean isCurrent, List<Runnable> completions) {
        boolean hasDone = false;
        boolean isOvertaken = false; // by a later command of this batch
        for (int i = answers.size() - 1; i >= 0; i--) {
            PendingCommand pendingCommand = returned.batch().get(i);
            Answer answer = answers.get(i);
            boolean mustResend = isCurrent && !pendingCommand.settle(answer.decision(), seen.get());
            if (mustResend && isOvertaken && !pendingCommand.isSync()) {
                completions.add(
                        0, () -> pendingCommand.fail("this node was too far behind, and a later write came first"));
            } else if (mustResend) {
                waiting.addFirst(pendingCommand);
                hasDone |= answer.decision() instanceof Decision.PartStored;
                isPaused |= !(answer.decision() instanceof Decision.PartStored); // to ask again at once would not help
            } else if (isCurrent || answer.decision() instanceof Decision.Decided) {
                // If it is done, its deadline may already be queued with the write's next command.
                if (!pendingCommand.isDone()) {
                    pendingCommand.deadline().leaveLine();
                }
                completions.add(0, () -> pendingCommand.complete(answer)); // a late answer is as good as a timely one
            }
            isOvertaken |= answer.decision() instanceof Decision.Decided decided
                    && decided.outcome() instanceof Outcome.Committed;
        }
        if (hasDone || !completions.isEmpty()) {
            line.onAnswer();
        }
    }

    private void takeBack(Flight lost, boolean mayBeTaken) {
        flight = null;
        for (int i = lost.batch().size() - 1; i >= 0; i--) {
            PendingCommand pendingCommand = lost.batch().get(i);
            if (mayBeTaken) {
                pendingCommand.mayBeTaken();
            }
            waiting.addFirst(pendingCommand);
        }
    }
}
