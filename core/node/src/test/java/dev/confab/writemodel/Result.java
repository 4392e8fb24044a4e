package dev.confab.writemodel;

import dev.confab.ImportResult;
import dev.confab.SchemaChange;
import dev.confab.model.BreakingWriteException;
import dev.confab.model.ClosedException;
import dev.confab.model.Finding;
import dev.confab.model.IndeterminateWriteException;
import dev.confab.model.InvalidValueException;
import dev.confab.model.NoQuorumException;
import dev.confab.model.Outcome;
import dev.confab.rollout.RolloutException;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * What the caller of a write learns. Immutable.
 *
 * @param revision at which it was decided, if the caller is told
 */
record Result(Ending ending, OptionalLong revision, String detail) {

    /** Waits for the future of any way to write. One that does not end is {@link Ending#UNEXPECTED}. */
    static Result await(CompletableFuture<?> future, long deadlineNanos) throws InterruptedException {
        try {
            return of(future.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS));
        } catch (ExecutionException e) {
            return new Result(
                    endingOf(e.getCause()), OptionalLong.empty(), e.getCause().toString());
        } catch (TimeoutException e) {
            return new Result(Ending.UNEXPECTED, OptionalLong.empty(), "the future did not end");
        }
    }

    static Result thrown(RuntimeException failure) {
        Ending ending = failure instanceof IllegalArgumentException ? Ending.THROWN : Ending.UNEXPECTED;
        return new Result(ending, OptionalLong.empty(), failure.toString());
    }

    private static Result of(Object answer) {
        if (answer instanceof ImportResult imported) {
            return of(imported.outcome());
        } else if (answer instanceof SchemaChange change) {
            return of(change.outcome());
        } else if (answer instanceof String rolloutId) {
            return new Result(Ending.COMMITTED, OptionalLong.empty(), rolloutId);
        }
        Outcome outcome = (Outcome) answer;
        Ending ending = outcome instanceof Outcome.Conflict
                ? Ending.CONFLICT
                : Ending.committedIf(outcome instanceof Outcome.Committed);
        return new Result(ending, OptionalLong.of(outcome.revision()), "at " + outcome.revision());
    }

    private static Ending endingOf(Throwable failure) {
        if (failure instanceof InvalidValueException) {
            return Ending.INVALID;
        } else if (failure instanceof BreakingWriteException refusal) {
            boolean isOfPending = refusal.findings().stream().map(Finding::code).allMatch("pending-change"::equals);
            return isOfPending ? Ending.BREAKS_PENDING : Ending.UNEXPECTED;
        } else if (failure instanceof RolloutException || failure instanceof IllegalArgumentException) {
            return Ending.REFUSED;
        } else if (failure instanceof IndeterminateWriteException) {
            return Ending.INDETERMINATE;
        }
        boolean isUnsent = failure instanceof NoQuorumException || failure instanceof ClosedException;
        return isUnsent ? Ending.NOT_WRITTEN : Ending.UNEXPECTED;
    }

    @Override
    public String toString() {
        return ending + " " + detail.replace('\n', ' ');
    }
}
