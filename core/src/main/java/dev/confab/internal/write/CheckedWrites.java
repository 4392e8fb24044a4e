package dev.confab.internal.write;

import dev.confab.access.InvalidTokenException;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Decision;
import dev.confab.internal.state.DryRunEvaluation;
import dev.confab.internal.state.State;
import dev.confab.model.ClosedException;
import dev.confab.model.InvalidValueException;
import dev.confab.model.NoQuorumException;
import dev.confab.model.Outcome;
import dev.confab.schema.Violation;
import dev.confab.schema.Violations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks at a write before it is sent, for the rules that voters leave to its node, and again where something came between. The
 * first look is in the thread of the caller, any other on the thread for checks. Thread-safe.
 *
 * <p>What this node sees may be old. So it refuses nothing by itself before the leader has told it how far all others are.
 */
public final class CheckedWrites {

    /** How often a write is looked at; each time more means that its rules have changed meanwhile. */
    static final int LOOKS_MAX = 100;

    /** How long the next attempt may take at least: those before it were answered, and may have had to wait behind others. */
    static final Duration ATTEMPT_MIN = Duration.ofSeconds(1);

    private final Writer writer;
    private final Replica replica;
    private final NodeChecks checks;
    private final Executor later;
    private final LongSupplier nanoTime;
    private final WriteTotals totals = new WriteTotals();

    /** @param later runs what may take its time */
    public CheckedWrites(Writer writer, Replica replica, NodeChecks checks, Executor later, LongSupplier nanoTime) {
        this.writer = writer;
        this.replica = replica;
        this.checks = checks;
        this.later = later;
        this.nanoTime = nanoTime;
    }

    /** As {@link Writer#write}; it fails with an {@link InvalidValueException} where values break rules. */
    public CompletableFuture<Outcome> write(Requester by, Command command, Duration deadline) {
        return switch (command.kind()) {
            case UPDATE, ASSIGN, SCHEDULE, CHECKED, START_ROLLOUT, CONTROL_ROLLOUT ->
                totals.counted(check(by, command, deadline), nanoTime);
            case FOUND, RECOVER, UPGRADE_RULES, CHANGE_LIMITS, TICK, COMPACT, ADMIT_NODES ->
                totals.counted(writer.write(by, command, deadline), nanoTime);
            case SYNC -> writer.write(by, command, deadline);
        };
    }

    private CompletableFuture<Outcome> check(Requester by, Command command, Duration deadline) {
        Written written = new Written(by, command, nanoTime.getAsLong() + deadline.toNanos());
        written.look();
        return written.told;
    }

    /** What became of the writes that were made here, and how long they took. */
    public WriteTotals totals() {
        return totals;
    }

    /** What the command would lead to on this node as it is now, with what is wrong with it by all rules. */
    public DryRunEvaluation rehearse(String author, String reason, Command command) {
        return rehearse(replica.state(), new Cause(author, replica.node().name(), reason), command);
    }

    /** What present values break by present rules. */
    public Violations breaches(String namespace) {
        return checks.breaches(namespace, replica.state());
    }

    private DryRunEvaluation rehearse(State state, Cause cause, Command command) {
        NodeChecks.Look look = checks.look(state, cause, command);
        DryRunEvaluation dryRunEvaluation = DryRunEvaluation.of(state, cause, look.command());
        Decision decision = dryRunEvaluation.decision();
        if (look.violations().isEmpty()) {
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

    /** A write that its caller waits for. One step at a time. */
    private final class Written {

        private final CompletableFuture<Outcome> told = new CompletableFuture<>();
        private final Requester by;
        private final Cause cause;
        private final Command command;
        private final long deadlineNanos;
        private long confirmed = Long.MAX_VALUE;
        private int looks;

        private Written(Requester by, Command command, long deadlineNanos) {
            this.by = by;
            this.cause = new Cause(by.author(), replica.node().name(), by.reason());
            this.command = command;
            this.deadlineNanos = deadlineNanos;
        }

        private void look() {
            looks++;
            State state = replica.state();
            NodeChecks.Look look = checks.look(state, cause, command);
            if (look.violations().isEmpty()) {
                send(look.command()).whenComplete(this::answered);
            } else if (state.revision() >= confirmed) {
                refuse(state);
            } else {
                send(new Command.Sync()).whenComplete((outcome, failure) -> later(() -> synced(outcome, failure)));
            }
        }

        private CompletableFuture<Outcome> send(Command sent) {
            return writer.write(by, sent, left());
        }

        private void answered(@Nullable Outcome outcome, @Nullable Throwable failure) {
            Throwable why = unwrapped(failure);
            if (outcome != null) {
                told.complete(outcome);
            } else if (why instanceof UncheckedException unchecked) {
                later(() -> lookAgain(unchecked.revision(), why));
            } else if (why instanceof InvalidValueException invalid
                    && invalid.count() > invalid.violations().size()) {
                later(() -> told.completeExceptionally(inFull(invalid)));
            } else {
                told.completeExceptionally(why);
            }
        }

        private void synced(@Nullable Outcome outcome, @Nullable Throwable failure) {
            Throwable why = unwrapped(failure);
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
        private InvalidValueException inFull(InvalidValueException told) {
            Decision here = rehearse(replica.state(), cause, command).decision();
            return here instanceof Decision.Invalid invalid ? invalid.toException() : told;
        }

        private void refuse(State state) {
            Decision decision = rehearse(state, cause, command).decision();
            if (decision instanceof Decision.Invalid invalid) {
                told.completeExceptionally(invalid.toFailure());
            } else {
                throw new IllegalStateException("violations were found and are gone: " + decision);
            }
        }

        private void fail(String why, @Nullable Throwable cause) {
            told.completeExceptionally(new NoQuorumException("nothing was written: " + why + "; try again", cause));
        }

        private Duration left() {
            return Duration.ofNanos(Math.max(ATTEMPT_MIN.toNanos(), deadlineNanos - nanoTime.getAsLong()));
        }
    }

    private static Throwable unwrapped(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause == null ? new IllegalStateException("neither outcome nor failure") : cause;
    }
}
