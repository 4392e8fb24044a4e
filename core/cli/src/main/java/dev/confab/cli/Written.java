package dev.confab.cli;

import dev.confab.access.Grant;
import dev.confab.internal.api.Problem;
import dev.confab.internal.json.JsonObject;
import dev.confab.model.Condition;
import dev.confab.model.Outcome;
import java.util.Collection;

/**
 * A write that was decided. Immutable.
 *
 * @param answer of the operation; empty for a conflict
 */
record Written(Collection<String> namespaces, Outcome outcome, RolloutNotices rollouts, JsonObject answer) {
    static Written of(Collection<String> namespaces, JsonObject answer) {
        long revision = answer.number("revision");
        Outcome outcome = answer.text("outcome").equals("committed")
                ? new Outcome.Committed(revision, true)
                : new Outcome.Unchanged(revision);
        return new Written(namespaces, outcome, RolloutNotices.of("this aborted", answer), answer);
    }

    /** Commands do not say which condition has failed. */
    static Written conflict(Cluster cluster, Collection<String> namespaces, long revision) {
        Outcome outcome = new Outcome.Conflict(revision, new Condition.Unchanged(Grant.EVERYTHING, 0), revision);
        return new Written(namespaces, outcome, RolloutNotices.of(cluster, namespaces), JsonObject.parse("{}"));
    }

    static boolean isConflict(Problem problem) {
        return problem.type() == Problem.Type.CONFLICT || problem.type() == Problem.Type.PRECONDITION_FAILED;
    }

    boolean isConflict() {
        return outcome instanceof Outcome.Conflict;
    }

    Report report() {
        return Report.of(outcome).with(rollouts);
    }
}
