package dev.confab.cli;

import dev.confab.internal.api.Problem;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.JsonObject;
import java.util.Collection;

/** A write that was decided, with the answer of its operation. Immutable. */
record Written(Collection<String> namespaces, JsonObject answer) {
    private static final String CONFLICT = "conflict";

    static Written conflict(ClusterClient cluster, Collection<String> namespaces, long revision) {
        return new Written(
                namespaces,
                JsonObject.of(Json.object(
                        "outcome",
                        CONFLICT,
                        "revision",
                        revision,
                        "openRollouts",
                        RolloutNotices.of(cluster, namespaces).open())));
    }

    static boolean isConflict(Problem problem) {
        return problem.type() == Problem.Type.CONFLICT || problem.type() == Problem.Type.PRECONDITION_FAILED;
    }

    boolean isConflict() {
        return answer.text("outcome").equals(CONFLICT);
    }

    Report report() {
        return Report.of(answer.text("outcome"), answer.number("revision"))
                .with(RolloutNotices.of("this aborted", answer));
    }
}
