package dev.confab.internal.write;

import dev.confab.access.InvalidTokenException;
import dev.confab.internal.concurrent.Failures;
import dev.confab.internal.concurrent.InFlight;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.ClusterSettings;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Decision;
import dev.confab.internal.state.DryRunEvaluation;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.seal.Seal;
import dev.confab.internal.supervision.Vitals;
import dev.confab.model.ClosedException;
import dev.confab.model.Condition;
import dev.confab.model.InvalidValueException;
import dev.confab.model.NoQuorumException;
import dev.confab.model.Outcome;
import dev.confab.schema.Violation;
import dev.confab.schema.Violations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks at a write before it is sent, for the rules that voters leave to its node, encrypts its values under sealed prefixes, and does both
 * again where something came between. The first look is in the thread of the caller, unless the write has to wait in the {@link
 * WriteQueue}; any other is on the thread for checks. Thread-safe.
 *
 * <p>What this node sees may be old. So it refuses nothing by itself before the leader has told it how far all others are. A write
 * that may have to be sent again after a change of values takes a turn, so that later writes wait for it.
 */
public final class CheckedWrites {

    /** How often a write is looked at; each time more means that its rules have changed meanwhile. */
    static final int LOOKS_MAX = 100;

    /** How long the next attempt may take at least: those before it were answered, and may have had to wait behind others. */
    static final Duration ATTEMPT_MIN = Duration.ofSeconds(1);

    private final Writer writer;
    private final Replica replica;
    private final NodeChecks checks;
    private final RecentView view;
    private final WriteQueue queue;
    private final NodeThreads threads;
    private final Executor later;
    private final Vitals vitals;
    private final LongSupplier nanoTime;
    private final WriteTotals totals = new WriteTotals();
    private final InFlight inFlight = new InFlight();

    public CheckedWrites(
            Writer writer,
            Replica replica,
            NodeChecks checks,
            RecentView view,
            NodeThreads threads,
            LongSupplier nanoTime) {
        this.writer = writer;
        this.replica = replica;
        this.checks = checks;
        this.view = view;
        this.queue = new WriteQueue(
                view, command -> KeyLock.of(command, replica.state(), checks.keyring()), threads, nanoTime);
        this.threads = threads;
        this.later = threads.checks();
        this.vitals = threads.supervisor().watch("the checks of writes");
        this.nanoTime = nanoTime;
        writer.observeSending(queue);
    }

    /** As {@link Writer#write}; it fails with an {@link InvalidValueException} where values break rules. */
    public CompletableFuture<Outcome> write(Requester by, Command command, Duration deadline) {
        return write(by, command, deadline, encryption());
    }

    /** As the other, with the private keys that this write may use. */
    public CompletableFuture<Outcome> write(Requester by, Command command, Duration deadline, Encryption encryption) {
        Call call = new Call(by, encryption);
        ClusterSettings settings = replica.state().settings();
        if (command instanceof Command.Sync) {
            return submit(by, command, deadline, (left, claim) -> writer.write(by, command, left));
        } else if (command.isFor(settings)) {
            return totals.counted(
                    submit(by, command, deadline, (left, claim) -> call.send(command, left, claim)), nanoTime);
        } else if (!settings.isFounded()) {
            return totals.counted(
                    CompletableFuture.failedFuture(
                            Writer.unsupported(command, settings).orElseThrow()),
                    nanoTime);
        }
        // The cluster's rules may have been raised meanwhile.
        return inTurn(by, command, deadline, encryption, turn -> turn.sync().thenCompose(done -> turn.write(command)));
    }

    /**
     * Makes a write whose command depends on what is stored. Later writes wait until the future of its work has completed.
     *
     * @param asOfNow its command by this node's present copy, which says what it writes and how large it is
     * @param work begins in the caller's thread, or on the thread for checks
     */
    public CompletableFuture<Outcome> inTurn(
            Requester by,
            Command asOfNow,
            Duration deadline,
            Encryption encryption,
            Function<Turn, CompletableFuture<Outcome>> work) {
        Call call = new Call(by, encryption);
        WriteQueue.Start start = (left, claim) -> {
            queue.takeTurn(claim);
            Turn.Steps steps = new Turn.Steps(
                    (command, time) -> call.send(command, time, claim),
                    time -> view.refresh(by, time),
                    () -> queue.onAnswered(claim),
                    threads);
            return work.apply(new Turn(steps, left, () -> nanoTime.getAsLong() - encryption.spentNanos()));
        };
        return totals.counted(submit(by, asOfNow, deadline, start), nanoTime);
    }

    private CompletableFuture<Outcome> submit(
            Requester by, Command command, Duration deadline, WriteQueue.Start start) {
        return inFlight.run(
                () -> queue.submit(by, command, deadline, start),
                () -> new ClosedException("this node is closed; start another"));
    }

    /** Takes no more writes, and returns a future that completes when those under way have ended. */
    public CompletableFuture<Void> drain() {
        return inFlight.drain();
    }

    /** Fails the writes that have not started, and takes no more. */
    public void close() {
        queue.close();
    }

    /** What became of the writes that were made here, and how long they took. */
    public WriteTotals totals() {
        return totals;
    }

    /** What the command would lead to on this node as it is now, with what is wrong with it by all rules. */
    public Rehearsal rehearse(Cause cause, Command command, Encryption encryption, @Nullable Instant now) {
        State state = replica.state();
        NodeChecks.Look look = checks.look(state, cause, command, encryption, 1);
        return new Rehearsal(evaluate(now, state, cause, look), look.failure());
    }

    public Warnings warnings() {
        return checks.warnings();
    }

    /** For one write or preview. */
    public Encryption encryption() {
        return new Encryption(checks.keyring());
    }

    /** Whether values of that namespace are secrets: it is sealed, or this node has a key for it. */
    public boolean isSecret(String namespace) {
        return checks.keyring().mustEncrypt(replica.state().seals(), namespace);
    }

    /** What present values break by present rules. */
    public Violations breaches(String namespace, Encryption encryption) {
        return checks.breaches(namespace, replica.state(), encryption);
    }

    /** As for voters, rules count only for a command that its conditions and the limits allow, and that changes something. */
    private static DryRunEvaluation evaluate(@Nullable Instant now, State state, Cause cause, NodeChecks.Look look) {
        DryRunEvaluation dryRunEvaluation = DryRunEvaluation.at(now, state, cause, look.command());
        Decision decision = dryRunEvaluation.decision();
        boolean reachesRules = dryRunEvaluation.after() != null
                || decision instanceof Decision.Invalid
                || look.command() instanceof Command.Schedule;
        if (look.violations().isEmpty() || !reachesRules) {
            return dryRunEvaluation;
        }
        List<Violation> all = new ArrayList<>(look.violations().listed());
        long count = look.violations().count();
        if (decision instanceof Decision.Invalid invalid) {
            all.addAll(0, invalid.violations());
            count += invalid.count();
        }
        List<Violation> first = all.subList(0, Math.min(all.size(), Violations.LISTED_MAX));
        return dryRunEvaluation.with(new Decision.Invalid(state.revision(), first, count));
    }

    /** What all commands of one call share. */
    private final class Call {

        private final Requester by;
        private final Cause cause;
        private final Encryption encryption;

        /** Throws for bad texts. */
        private Call(Requester by, Encryption encryption) {
            this.by = by;
            this.cause = new Cause(by.author(), replica.node().name(), by.reason());
            this.encryption = encryption;
        }

        private CompletableFuture<Outcome> send(Command command, Duration left, Claim claim) {
            return switch (command.kind()) {
                case UPDATE, ASSIGN, SCHEDULE, CHECKED, START_ROLLOUT, CONTROL_ROLLOUT ->
                    command.isFor(replica.state().settings())
                            ? new Written(this, command, claim).start(left)
                            : writer.write(by, command, left); // which refuses it
                case FOUND, RECOVER, UPGRADE_RULES, CHANGE_LIMITS, TICK, COMPACT, ADMIT_NODES, SYNC ->
                    writer.write(by, command, left);
            };
        }
    }

    /** A write that its caller waits for. One step at a time. */
    private final class Written {

        private final CompletableFuture<Outcome> told = new CompletableFuture<>();
        private final Requester by;
        private final Cause cause;
        private final Command command;
        private final Encryption encryption;
        private final Claim claim;
        private long deadlineNanos;
        private long confirmed = Long.MAX_VALUE;
        private int looks;
        private boolean mayWarn;

        private Written(Call call, Command command, Claim claim) {
            this.by = call.by;
            this.cause = call.cause;
            this.command = command;
            this.encryption = call.encryption;
            this.claim = claim;
        }

        private CompletableFuture<Outcome> start(Duration deadline) {
            deadlineNanos = nanos() + deadline.toNanos();
            look();
            return told;
        }

        private void look() {
            looks++;
            long begunNanos = nanoTime.getAsLong();
            State state = replica.state();
            if (hasConflict(state)) {
                return;
            }
            NodeChecks.Look look = checks.look(state, cause, command, encryption, looks);
            encryption.spend(nanoTime.getAsLong() - begunNanos);
            if (!look.isPassed()
                    || changesChecks(command)
                    || dependsOnValues(look.command())
                    || NodeChecks.hasUncheckedValue(state, look.command())) {
                queue.takeTurn(claim);
            }
            if (look.isPassed()) {
                mayWarn = Warnings.mayApply(state, command, checks.now());
                vitals.whenComplete(
                        send(NodeChecks.guarded(look.command(), conditions())),
                        (outcome, failure) -> answered(state, outcome, failure));
            } else if (state.revision() >= confirmed) {
                refuse(state, look);
            } else {
                vitals.whenComplete(
                        writer.sync(by, left()), (outcome, failure) -> later(() -> synced(outcome, failure)));
            }
        }

        /** Whether the checks have added a condition that a write of values can break. */
        private boolean dependsOnValues(Command sent) {
            List<Condition> looks = sent instanceof Command.Checked checked ? checked.looks() : List.of();
            List<Condition> all = Edits.conditions(sent);
            List<Condition> added =
                    all.subList(Math.min(Edits.conditions(command).size(), all.size()), all.size());
            return isAnyOnValues(looks) || isAnyOnValues(added);
        }

        /** The caller's conditions for a command that has none of its own; voters answer that they do not hold as they do for a look. */
        private List<Condition> conditions() {
            return command instanceof Command.Checked checked ? checked.looks() : List.of();
        }

        private boolean hasConflict(State state) {
            for (Condition condition : conditions()) {
                long changed = state.namespace(condition.namespace()).revision();
                if (condition instanceof Condition.Unchanged unchanged && changed > unchanged.revision()) {
                    told.complete(new Outcome.Conflict(state.revision(), condition, changed));
                    return true;
                }
            }
            return false;
        }

        private CompletableFuture<Outcome> send(Command sent) {
            return writer.write(by, sent, left());
        }

        private void answered(State seen, @Nullable Outcome outcome, @Nullable Throwable failure) {
            if (outcome instanceof Outcome.Conflict conflict && isOfGuard(conflict)) {
                later(() -> lookAgain(conflict.revision(), null));
            } else if (outcome != null
                    && (mayWarn || hasNewSchedules(seen))
                    && !(outcome instanceof Outcome.Conflict)) {
                later(() -> completeWithWarnings(seen, outcome));
            } else if (outcome != null) {
                told.complete(outcome);
            } else {
                failed(seen, Failures.unwrap(Objects.requireNonNull(failure)));
            }
        }

        /** This node may have been behind when it looked. */
        private boolean hasNewSchedules(State seen) {
            return replica.state().namespace(SystemNamespaces.SCHEDULED).revision() > seen.revision();
        }

        /** By the state after the commit, which also has the writes that raced with this one. */
        private void completeWithWarnings(State seen, Outcome outcome) {
            State state = replica.state();
            try {
                if (state.revision() >= outcome.revision()) {
                    State before = outcome instanceof Outcome.Committed && seen.revision() + 1 != state.revision()
                            ? replica.commit(outcome.revision())
                                    .map(own -> own.undoneIn(state))
                                    .orElse(seen)
                            : seen;
                    warnings().attach(outcome, command, new Warnings.Step(before, state, checks.now()), by.mayRead());
                }
            } finally {
                told.complete(outcome);
            }
        }

        private void failed(State seen, Throwable why) {
            if (why instanceof UncheckedException unchecked) {
                later(() -> lookAgain(unchecked.revision(), why));
            } else if (why instanceof InvalidValueException && isOvertakenByRotation(seen)) {
                later(() -> lookAgain(seen.revision(), why));
            } else if (why instanceof InvalidValueException invalid
                    && invalid.count() > invalid.violations().size()) {
                later(() -> told.completeExceptionally(inFull(invalid, seen)));
            } else {
                told.completeExceptionally(why);
            }
        }

        /** Whether the command has lost a condition that was added to it here. */
        private boolean isOfGuard(Outcome.Conflict conflict) {
            return !Edits.conditions(command).contains(conflict.failed());
        }

        /** Voters refuse a schedule for an old key before its conditions count. Refused plaintext is not sent again: it has leaked. */
        private boolean isOvertakenByRotation(State seen) {
            State now = replica.state();
            List<String> changed = Edits.namespaces(command)
                    .filter(namespace -> isSealedAfter(seen.revision(), now, namespace))
                    .toList();
            return !changed.isEmpty() && changed.stream().allMatch(seen.seals()::covers);
        }

        private void synced(@Nullable Outcome outcome, @Nullable Throwable failure) {
            Throwable why = failure == null ? null : Failures.unwrap(failure);
            if (outcome != null) {
                confirmed = outcome.revision();
                lookAgain(confirmed, null);
            } else if (why instanceof ClosedException || why instanceof InvalidTokenException) {
                told.completeExceptionally(why);
            } else {
                fail("whether its rules are the newest could not be learnt", why);
            }
        }

        private void lookAgain(long revision, @Nullable Throwable why) {
            queue.takeTurn(claim);
            queue.onAnswered(claim);
            if (replica.state().revision() < revision) {
                fail("revision " + revision + ", at which it is to be checked, did not come within the deadline", why);
            } else if (looks >= LOOKS_MAX) {
                fail("its rules changed " + LOOKS_MAX + " times while it was checked", why);
            } else {
                look();
            }
        }

        /** Nobody else would tell the caller of what goes wrong here. */
        private void later(Runnable step) {
            later.execute(() -> {
                try {
                    step.run();
                } catch (RuntimeException | Error e) {
                    told.completeExceptionally(e);
                }
            });
        }

        /** The ledger tells as much as it remembers; this node can tell more, where it still is so. */
        private InvalidValueException inFull(InvalidValueException told, State seen) {
            State state = replica.state();
            if (Edits.touches(command, namespace -> isSealedAfter(seen.revision(), state, namespace))) {
                return told; // it may say that plaintext has leaked, which a new look would not
            }
            Decision here = evaluate(null, state, cause, checks.look(state, cause, command, encryption, looks))
                    .decision();
            return here instanceof Decision.Invalid invalid ? invalid.toException() : told;
        }

        /** The state is as new as the call, so the voters would have decided the same at that point. */
        private void refuse(State state, NodeChecks.Look look) {
            Decision decision = evaluate(null, state, cause, look).decision();
            RuntimeException failure = look.failure() != null ? look.failure() : Rehearsal.failureOf(decision);
            if (failure != null) {
                told.completeExceptionally(failure);
            } else if (decision instanceof Decision.Decided decided
                    && !(decided.outcome() instanceof Outcome.Committed)) {
                told.complete(decided.outcome());
            } else {
                told.completeExceptionally(new InvalidValueException(
                        look.violations().listed(), look.violations().count()));
            }
        }

        private void fail(String why, @Nullable Throwable cause) {
            told.completeExceptionally(new NoQuorumException("nothing was written: " + why + "; try again", cause));
        }

        private Duration left() {
            return Duration.ofNanos(Math.max(ATTEMPT_MIN.toNanos(), deadlineNanos - nanos()));
        }

        private long nanos() {
            return nanoTime.getAsLong() - encryption.spentNanos();
        }
    }

    /** Until a change of rules or seals is decided, no later write knows how it is to be checked and encrypted. */
    private static boolean changesChecks(Command command) {
        return Edits.touches(command, CheckedWrites::isOfChecks);
    }

    private static boolean isAnyOnValues(List<Condition> conditions) {
        for (Condition condition : conditions) {
            if (!isOfChecks(condition.namespace())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOfChecks(String namespace) {
        return SystemNamespaces.ruledBy(namespace) != null || SystemNamespaces.isSealRecord(namespace);
    }

    private static boolean isSealedAfter(long revision, State state, String namespace) {
        Seal seal = state.seals().of(namespace);
        return seal != null
                && state.namespace(SystemNamespaces.sealRecord(seal.prefix())).revision() > revision;
    }
}
