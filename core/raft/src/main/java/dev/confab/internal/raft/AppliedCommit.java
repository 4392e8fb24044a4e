package dev.confab.internal.raft;

import dev.confab.gossip.wire.Head;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.State;

/**
 * A commit with what it led from and to, so that a copy at the same head can take the new state as it is. Immutable.
 *
 * @param before the head of the state to which the commit was applied
 */
public record AppliedCommit(Head before, Commit commit, State after) {}
