package dev.confab.internal.state;

import dev.confab.internal.state.access.MissingRight;
import dev.confab.model.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an item of the log led to. Immutable.
 *
 * @param commit the commit it made, or null where it made none now; a retry gets the first decision, not the commit again
 * @param refused the request, where it was decided now that it is not carried out: a limit, a rule or a condition forbids it; else null
 * @param missing the rights that its caller lacked: it was denied for them, or would have been while enforcing
 */
public record Applied(
        Decision decision,
        @Nullable Commit commit,
        @Nullable Request refused,
        List<MissingRight> missing) {

    Applied(Decision decision, @Nullable Commit commit) {
        this(decision, commit, null, List.of());
    }

    static Applied of(Decision decision) {
        return new Applied(decision, null);
    }

    /** As it is remembered and answered. */
    Applied shortened() {
        return decision instanceof Decision.Invalid invalid ? of(invalid.shortened()) : this;
    }

    /** Whether nothing forbade it; that includes a request that changes nothing. */
    boolean isCarriedOut() {
        return decision instanceof Decision.Decided decided && !(decided.outcome() instanceof Outcome.Conflict);
    }

    List<Change> changes() {
        return commit == null ? List.of() : commit.changes();
    }

    /** Names the request if it was not carried out. */
    Applied withRefused(Request request) {

        boolean isLastWord = !(decision instanceof Decision.Unchecked); // its node looks again and sends it again
        return isCarriedOut() || !isLastWord ? this : new Applied(decision, commit, request, missing);
    }

    Applied withMissing(List<MissingRight> rights) {
        return rights.isEmpty() ? this : new Applied(decision, commit, refused, rights);
    }

    static Applied of(Outcome outcome) {
        return new Applied(new Decision.Decided(outcome), null);
    }
}
