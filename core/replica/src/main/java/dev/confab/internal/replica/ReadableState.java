package dev.confab.internal.replica;

import dev.confab.internal.state.State;

/**
 * What the application is shown on this node: a {@link ReplicaView}, or, until the node has a configuration of its own, a
 * bundle ({@link BundleThenReplica}), with candidates laid over it ({@link CandidateOverlay}).
 * Ledger, gossip and disk never ask here, only the replica.
 */
public interface ReadableState {

    /** The present state, from any thread. A read of memory, no more. */
    State state();

    /** Adds an observer of the state that is shown; told after those that were added before. */
    void observe(ReplicaObserver observer);
}
