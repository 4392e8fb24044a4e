package dev.confab.internal.write;

import dev.confab.internal.findings.Code;
import dev.confab.model.Finding;
import dev.confab.model.Outcome;
import java.util.List;
import java.util.stream.Stream;

/** Adds to an outcome what the writing node finds out. The voters neither store nor send it. A conflict stays as it is. */
public final class Outcomes {

    private Outcomes() {}

    /** Returns a copy that has these findings after its own. */
    public static Outcome warned(Outcome outcome, List<Finding> findings) {
        List<Finding> all =
                Stream.concat(outcome.findings().stream(), findings.stream()).toList();
        return copy(outcome, all, outcome.isBackedUp());
    }

    /** As the other, with warnings of one kind. */
    public static Outcome warned(Outcome outcome, Code code, List<String> warnings) {
        return warned(outcome, warnings.stream().map(code::finding).toList());
    }

    static Outcome backedUp(Outcome outcome) {
        return copy(outcome, outcome.findings(), /* isBackedUp= */ true);
    }

    private static Outcome copy(Outcome outcome, List<Finding> findings, boolean isBackedUp) {
        if (outcome instanceof Outcome.Committed committed) {
            return new Outcome.Committed(
                    committed.revision(), committed.isVisible(), committed.token(), findings, isBackedUp);
        }
        return outcome instanceof Outcome.Unchanged
                ? new Outcome.Unchanged(outcome.revision(), findings, isBackedUp)
                : outcome;
    }
}
