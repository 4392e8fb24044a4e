package dev.confab.internal.write;

import dev.confab.internal.state.Decision;
import dev.confab.internal.state.DryRunEvaluation;
import org.jspecify.annotations.Nullable;

/**
 * What a write would lead to on this node. Immutable.
 *
 * @param failure why this node would not even send it; then the evaluation has no changes, and its decision means nothing
 */
public record Rehearsal(
        DryRunEvaluation evaluation, @Nullable RuntimeException failure) {

    /** What the write would fail with, here or at the voters; null if it would have an outcome. */
    public @Nullable RuntimeException anyFailure() {
        return failure != null ? failure : failureOf(evaluation.decision());
    }

    static @Nullable RuntimeException failureOf(Decision decision) {
        if (decision instanceof Decision.Refused refused) {
            return refused.toException();
        } else if (decision instanceof Decision.Invalid invalid) {
            return invalid.toFailure();
        }
        return decision instanceof Decision.Denied denied ? denied.toException() : null;
    }
}
