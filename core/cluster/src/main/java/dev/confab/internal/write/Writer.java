package dev.confab.internal.write;

import dev.confab.gossip.wire.Epoch;
import dev.confab.internal.concurrent.Failures;
import dev.confab.internal.concurrent.SerialExecutor;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.local.Watchdog;
import dev.confab.internal.raft.Answer;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.ClusterSettings;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Decision;
import dev.confab.internal.state.State;
import dev.confab.internal.state.Tokens;
import dev.confab.internal.supervision.Vitals;
import dev.confab.model.ClosedException;
import dev.confab.model.NoQuorumException;
import dev.confab.model.Outcome;
import dev.confab.model.RequestId;
import dev.confab.model.RulesUpgradeRequiredException;
import dev.confab.model.Token;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The way of a write on the node that makes it: to the leader by command sender, and, once it is decided, into this node's replica
 * before the caller hears of it. So a node always reads its own writes; {@link SettingWaits} does the same for its settings. Thread-safe.
 */
public final class Writer {

    private final CommandSender commandSender;
    private final Replica replica;
    private final CatchUp catchUp;
    private final NodeThreads threads;
    private final Vitals vitals;
    private final LongSupplier nanoTime;
    private final Function<WaitFor, CompletableFuture<Void>> shown;
    private final Set<Written> open = ConcurrentHashMap.newKeySet();
    private volatile Supplier<Optional<String>> refusal = Optional::empty;
    private volatile Notices notices = (command, outcome, done) -> done.complete(outcome);

    /** What maps must show before the caller is answered. */
    public enum WaitFor {
        /** The replica's state, decrypted. No code of the application can delay that. */
        STABLE_VALUES,
        /** Those, and the candidates that this node is to have. */
        CANDIDATES
    }

    /** The last step of a write that was decided. */
    public interface Notices {
        /** Attaches what the caller should know, and then completes the future with that outcome. Does not block. */
        void add(Command command, Outcome outcome, CompletableFuture<Outcome> done);
    }

    /**
     * @param shown completes when maps show what the replica has now; asked for on the loop, and cancelled at the deadline
     */
    public Writer(
            CommandSender commandSender,
            Replica replica,
            CatchUp catchUp,
            NodeThreads threads,
            LongSupplier nanoTime,
            Function<WaitFor, CompletableFuture<Void>> shown) {
        this.commandSender = commandSender;
        this.replica = replica;
        this.catchUp = catchUp;
        this.threads = threads;
        this.vitals = threads.supervisor().watch("the writer");
        this.nanoTime = nanoTime;
        this.shown = shown;
        threads.supervisor().addRepair(() -> open.removeIf(written -> written.told.isDone()));
    }

    /** Call it before the first write. */
    public void finishBy(Notices last) {
        notices = last;
    }

    /** While that reason is present, every command but a sync fails at once. */
    public void refuseWhile(Supplier<Optional<String>> reason) {
        refusal = reason;
    }

    void observeSending(CommandSender.Observer observer) {
        commandSender.observe(observer);
    }

    /** Begins the deadline of one write. */
    public Deadline deadline(Duration limit) {
        return Deadline.ofWrite(limit, nanoTime);
    }

    /** Begins the deadline of a sync that is no step of a write. */
    public Deadline syncDeadline(Duration limit) {
        return Deadline.ofSync(limit, nanoTime);
    }

    /** A sync of Confab's own: asks the leader for its revision, in the name of this node, and waits only for the replica. */
    public CompletableFuture<Outcome> sync(Duration deadline) {
        return sync(new Requester(replica.node().name(), ""), syncDeadline(deadline));
    }

    /** As {@link #sync(Duration)}, on behalf of a caller. */
    CompletableFuture<Outcome> sync(Requester by, Deadline deadline) {
        return write(by, new Command.Sync(), deadline, WaitFor.STABLE_VALUES);
    }

    /** Returns a future that completes on threads of this node, for its own steps only; see {@link ApplicationCalls}. */
    public CompletableFuture<Outcome> write(Requester by, Command command, Deadline deadline) {
        return write(by, command, deadline, WaitFor.CANDIDATES);
    }

    private CompletableFuture<Outcome> write(Requester by, Command command, Deadline deadline, WaitFor waitFor) {
        Optional<RuntimeException> unsupported = unsupported(
                        command, replica.state().settings())
                .or(() -> refusal.get()
                        .filter(why -> !(command instanceof Command.Sync))
                        .map(why -> new NoQuorumException("nothing was written: " + why, null)));
        if (unsupported.isPresent()) {
            return CompletableFuture.failedFuture(unsupported.get());
        }
        Cause cause = new Cause(by.author(), replica.node().name(), by.reason());
        Written written = new Written(command, waitFor, nanoTime.getAsLong(), deadline);
        CompletableFuture<Answer> answered =
                commandSender.submit(cause, by.token(), command, deadline); // throws for bad texts
        threads.watchdog().watch(written.told, deadline.limit(), why -> giveUp(command, deadline, why));
        open.add(written);
        vitals.whenComplete(answered, (answer, failure) -> {
            if (failure != null) {
                fail(written, Failures.unwrap(failure));
            } else {
                written.decision = answer.decision();
                written.epoch = answer.epoch();
                threads.loop().execute(() -> onAnswer(answer, written));
            }
        });
        return written.told;
    }

    /** Gives up a command that the {@link Watchdog} ends, and returns its failure. */
    static RuntimeException giveUp(Command command, Deadline deadline, String why) {
        deadline.giveUp();
        return Unanswered.mayBeTaken(command, new RequestId(0, 0), why, null);
    }

    /** Why the voters of that cluster cannot be given the command; empty if they can. */
    public static Optional<RuntimeException> unsupported(Command command, ClusterSettings settings) {
        if (command.isFor(settings)) {
            return Optional.empty();
        }
        return Optional.of(
                settings.isFounded()
                        ? new RulesUpgradeRequiredException(command.rules(), settings.version())
                        : new NoQuorumException(
                                "nothing was written: this node does not know the cluster's rules yet; call awaitReady() first",
                                null));
    }

    /** Tells those who wait for the replica that it will not get there. Called when the command sender and the loop have ended. */
    public void close() {
        for (Written written : open) {
            Decision decision = written.decision;
            if (decision == null) {
                fail(written, new ClosedException("this node is closed; start another"));
            } else {
                tell(written, decision, false);
            }
        }
    }

    private void onAnswer(Answer answer, Written written) {
        Decision decision = answer.decision();
        if (answer.commit() != null && isMissing(decision)) {
            catchUp.heard(answer.commit());
        }
        if (isMissing(decision)) {
            awaitReplica(written, decision);
        } else {
            onReached(written, decision);
        }
    }

    /** The replica has a gap, or the commit was too large to come with the answer. */
    private void awaitReplica(Written written, Decision decision) {
        catchUp.missing(decision.revision());
        CompletableFuture<State> reached = replica.reached(decision.revision());
        SerialExecutor.Timer timer = threads.later(written.deadline.beginStep(), () -> reached.cancel(false));
        vitals.whenComplete(reached, (state, failure) -> {
            timer.cancel();
            if (failure == null) {
                onReached(written, decision);
            } else {
                tell(written, decision, false);
            }
        });
    }

    /** A sync is ordered after all that was acknowledged before it was submitted, so its answer confirms the view as of then. */
    private void onReached(Written written, Decision decision) {
        if (written.command instanceof Command.Sync && decision instanceof Decision.Decided) {
            catchUp.confirmed(written.epoch, decision.revision(), written.submittedNanos);
        }
        awaitShown(written, decision);
    }

    private void awaitShown(Written written, Decision decision) {
        CompletableFuture<Void> values = shown.apply(written.waitFor);
        if (values.isDone()) {
            tell(written, decision, true);
            return;
        }
        SerialExecutor.Timer timer = threads.later(written.deadline.beginStep(), () -> values.cancel(false));
        vitals.whenComplete(values, (nothing, failure) -> {
            timer.cancel();
            tell(written, decision, failure == null);
        });
    }

    private boolean isMissing(Decision decision) {
        return replica.state().revision() < decision.revision();
    }

    private void tell(Written written, Decision decision, boolean isVisible) {
        if (decision instanceof Decision.Decided decided) {
            Outcome outcome = decided.outcome();
            boolean isCommitted = outcome instanceof Outcome.Committed;
            Outcome told = isCommitted
                    ? new Outcome.Committed(outcome.revision(), isVisible, tokenOf(outcome.revision(), written))
                    : outcome;
            open.remove(written);
            notices.add(written.command, told, written.told);
        } else if (decision instanceof Decision.Unchecked) {
            fail(written, new UncheckedException(decision.revision()));
        } else {
            RuntimeException refusal = Rehearsal.failureOf(decision);
            fail(written, refusal != null ? refusal : new IllegalStateException("not a final decision: " + decision));
        }
    }

    /** Of the epoch in which it was decided: this node may have come to none, or to another. */
    private Token tokenOf(long revision, Written written) {
        return Tokens.of(replica.state().settings(), written.epoch, revision);
    }

    private void fail(Written written, Throwable cause) {
        open.remove(written);
        written.told.completeExceptionally(cause);
    }

    /** A write that its caller waits for. Known by its identity. */
    private static final class Written {

        private final CompletableFuture<Outcome> told = new CompletableFuture<>();
        private final Command command;
        private final WaitFor waitFor;
        private final long submittedNanos;
        private final Deadline deadline;
        private volatile @Nullable Decision decision;
        private volatile Epoch epoch = Epoch.NONE;

        private Written(Command command, WaitFor waitFor, long submittedNanos, Deadline deadline) {
            this.waitFor = waitFor;
            this.command = command;
            this.submittedNanos = submittedNanos;
            this.deadline = deadline;
        }
    }
}
