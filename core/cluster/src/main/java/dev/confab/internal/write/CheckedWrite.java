package dev.confab.internal.write;

import dev.confab.access.InvalidTokenException;
import dev.confab.internal.checks.Checks;
import dev.confab.internal.checks.Edits;
import dev.confab.internal.checks.Encryption;
import dev.confab.internal.checks.Reach;
import dev.confab.internal.checks.Verdict;
import dev.confab.internal.concurrent.Failures;
import dev.confab.internal.findings.Code;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Decision;
import dev.confab.internal.state.DryRunEvaluation;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.seal.Seal;
import dev.confab.internal.supervision.Vitals;
import dev.confab.model.ClosedException;
import dev.confab.model.Condition;
import dev.confab.model.Finding;
import dev.confab.model.InvalidValueException;
import dev.confab.model.NoQuorumException;
import dev.confab.model.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks one command for the rules that voters leave to its node, encrypts its values under sealed prefixes, and does both again if
 * something came between. The first check is in the thread that starts it, and any other on a thread for writes. One step at a time.
 *
 * <p>What this node sees may be old. So it refuses nothing by itself before the leader has told it how far all others are. A write
 * that may have to be sent again after a change of values takes a turn, so that later writes wait for it. So does one that
 * {@link Checks} may refuse; it is tried on a state with all earlier writes. If the application forces it, it still takes a turn, since
 * the next write may need a check only because of it. Other checks run after the commit.
 */
final class CheckedWrite {

    /** How often a write is looked at; each time more means that its rules have changed meanwhile. */
    static final int LOOKS_MAX = 100;

    /** How long the warnings of a committed write wait for their thread. */
    static final Duration WARNINGS_WAIT_MAX = Duration.ofSeconds(2);

    private static final Finding NOT_CHECKED = Code.NOT_CHECKED.finding(
            "this write was not checked for warnings, since too many others were before it; a dry run shows them");

    private final CompletableFuture<Outcome> told = new CompletableFuture<>();
    private final Writer writer;
    private final Replica replica;
    private final NodeChecks checks;
    private final WriteQueue queue;
    private final NodeThreads threads;
    private final Vitals vitals;
    private final LongSupplier nanoTime;
    private final Requester by;
    private final Cause cause;
    private final Command command;
    private final Encryption encryption;
    private final Claim claim;
    private long confirmed = Long.MAX_VALUE;
    private int looks;
    private Reach reach = Reach.NONE;
    private @Nullable Verdict verdict; // of the trial before the commit

    /** What a write uses of its node. */
    record Node(
            Writer writer,
            Replica replica,
            NodeChecks checks,
            WriteQueue queue,
            NodeThreads threads,
            Vitals vitals,
            LongSupplier nanoTime) {}

    /** What all commands of one call share. */
    record Call(Requester by, Cause cause, Encryption encryption) {}

    CheckedWrite(Node node, Call call, Command command, Claim claim) {
        this.writer = node.writer();
        this.replica = node.replica();
        this.checks = node.checks();
        this.queue = node.queue();
        this.threads = node.threads();
        this.vitals = node.vitals();
        this.nanoTime = node.nanoTime();
        this.by = call.by();
        this.cause = call.cause();
        this.command = command;
        this.encryption = call.encryption();
        this.claim = claim;
    }

    CompletableFuture<Outcome> start() {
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
        reach = Checks.reach(state, command, checks.now());
        boolean mayBeRefused = reach == Reach.REFUSES && !by.force().isAll();
        if (mayBeRefused && !claim.isSynced()) {
            sync();
            return;
        }
        NodeChecks.Look look = checks.look(state, cause, command, encryption, looks);
        verdict = mayBeRefused && look.isPassed() ? verdictOf(look, state) : null;
        claim.deadline().exclude(nanoTime.getAsLong() - begunNanos);
        if (!look.isPassed()
                || (reach == Reach.REFUSES && claim.isOfApplication())
                || changesChecks(command)
                || dependsOnValues(look.command())
                || NodeChecks.hasUncheckedValue(state, look.command())) {
            queue.takeTurn(claim);
        }
        Optional<RuntimeException> breaking = verdict == null ? Optional.empty() : verdict.refusal(by.force());
        if (breaking.isPresent()) {
            told.completeExceptionally(breaking.get());
        } else if (look.isPassed()) {
            vitals.whenComplete(
                    send(NodeChecks.guarded(look.command(), conditions())),
                    (outcome, failure) -> answered(state, outcome, failure));
        } else if (state.revision() >= confirmed) {
            refuse(state, look);
        } else {
            sync();
        }
    }

    private void sync() {
        queue.takeTurn(claim);
        vitals.whenComplete(
                writer.sync(by, claim.deadline()), (outcome, failure) -> later(() -> synced(outcome, failure)));
    }

    /** Null if the voters would not carry the command out; they say why. */
    private @Nullable Verdict verdictOf(NodeChecks.Look look, State state) {
        Instant now = checks.now();
        DryRunEvaluation tried = DryRunEvaluation.at(now, state, cause, look.command());
        return tried.decision() instanceof Decision.Decided decided && !(decided.outcome() instanceof Outcome.Conflict)
                ? checks.checks(encryption)
                        .run(command, new Checks.Step(state, tried.result(), decided.outcome(), now), by.mayRead())
                : null;
    }

    /** Whether the checks have added a condition that a write of values can break. */
    private boolean dependsOnValues(Command sent) {
        List<Condition> looks = sent instanceof Command.Checked checked ? checked.looks() : List.of();
        List<Condition> all = Edits.conditions(sent);
        List<Condition> added = all.subList(Math.min(Edits.conditions(command).size(), all.size()), all.size());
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
        return writer.write(by, sent, claim.deadline());
    }

    private void answered(State seen, @Nullable Outcome outcome, @Nullable Throwable failure) {
        if (outcome instanceof Outcome.Conflict conflict && isOfGuard(conflict)) {
            later(() -> lookAgain(conflict.revision(), null));
        } else if (outcome instanceof Outcome.Conflict) {
            told.complete(outcome);
        } else if (outcome != null) {
            addWarnings(seen, outcome);
        } else {
            failed(seen, Failures.unwrap(Objects.requireNonNull(failure)));
        }
    }

    /** This node may have been behind when it looked, and missed a schedule or a rule. */
    private void addWarnings(State seen, Outcome outcome) {
        long expected = seen.revision() + (outcome instanceof Outcome.Committed ? 1 : 0);
        if (verdict != null && outcome.revision() == expected) {
            told.complete(Outcomes.warned(outcome, verdict.warnings()));
        } else if (reach != Reach.NONE || Checks.reach(replica.state(), command, checks.now()) != Reach.NONE) {
            long queuedNanos = nanoTime.getAsLong();
            run(by.origin().warnings(threads), () -> completeWithWarnings(seen, outcome, queuedNanos));
        } else {
            told.complete(outcome);
        }
    }

    /** By the state after the commit, which also has the writes that raced with this one. */
    private void completeWithWarnings(State seen, Outcome outcome, long queuedNanos) {
        State state = replica.state();
        List<Finding> findings = List.of();
        try {
            if (nanoTime.getAsLong() - queuedNanos > WARNINGS_WAIT_MAX.toNanos()) {
                findings = List.of(NOT_CHECKED);
            } else if (state.revision() >= outcome.revision()) {
                State before = outcome instanceof Outcome.Committed && seen.revision() + 1 != state.revision()
                        ? replica.commit(outcome.revision())
                                .map(own -> own.undoneIn(state))
                                .orElse(seen)
                        : seen;
                findings = checks.checks(encryption)
                        .run(command, new Checks.Step(before, state, outcome, checks.now()), by.mayRead())
                        .warnings();
            }
        } finally {
            told.complete(Outcomes.warned(outcome, findings));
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
            claim.onSynced();
            lookAgain(confirmed, null);
        } else if (why instanceof ClosedException || why instanceof InvalidTokenException) {
            told.completeExceptionally(why);
        } else {
            fail("no leader confirmed the state by which it is checked", why);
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

    private void later(Runnable step) {
        run(by.origin().steps(threads), step);
    }

    /** Nobody else would tell the caller of what goes wrong here. */
    private void run(Executor executor, Runnable step) {
        executor.execute(() -> {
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
        NodeChecks.Look look = checks.look(state, cause, command, encryption, looks);
        Decision here = Rehearsal.of(look, state, cause, null).evaluation().decision();
        return here instanceof Decision.Invalid invalid ? invalid.toException() : told;
    }

    /** The state is as new as the call, so the voters would have decided the same at that point. */
    private void refuse(State state, NodeChecks.Look look) {
        Rehearsal rehearsal = Rehearsal.of(look, state, cause, null);
        RuntimeException failure = rehearsal.anyFailure();
        if (failure != null) {
            told.completeExceptionally(failure);
        } else if (rehearsal.evaluation().decision() instanceof Decision.Decided decided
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

    /** Until a change of rules or seals is decided, no later write knows how it is to be checked and encrypted. */
    private static boolean changesChecks(Command command) {
        return Edits.touches(command, CheckedWrite::isOfChecks);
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
