package dev.confab.internal.replica;

import dev.confab.internal.state.Commit;
import dev.confab.internal.state.State;

/**
 * Hears what happens to a {@link Replica}, in order, on the node loop, after the new state is published. Must not block and
 * must not offer to the replica from inside. One that throws is logged; the others are still told. If an {@code Error} cuts a
 * call short, the next one is {@link #onJumped}, from the last state that this observer finished to the present one, which may be the same.
 */
public interface ReplicaObserver {

    /** A commit was applied to {@code before} and led to {@code after}. */
    void onApplied(State before, Commit commit, State after);

    /** A snapshot took the place of {@code before}; the commits in between will not be heard of. */
    void onJumped(State before, State after);

    /** The node took candidates or gave them up, at the same revision. Only a {@link CandidateOverlay} says so. */
    default void onCandidates(State before, State after) {}

    /** Resumes the work that an {@code Error} on any thread may have cut short. This observer has the present state. */
    default void onRepair() {}
}
