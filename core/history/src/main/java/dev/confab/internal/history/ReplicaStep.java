package dev.confab.internal.history;

import dev.confab.internal.state.Commit;
import dev.confab.internal.state.State;
import org.jspecify.annotations.Nullable;

/**
 * What the replica did: it applied a commit, or jumped to a state. Immutable.
 *
 * @param before null for a jump, and so is the commit
 */
record ReplicaStep(@Nullable State before, @Nullable Commit commit, State after) {

    static ReplicaStep jump(State after) {
        return new ReplicaStep(null, null, after);
    }
}
