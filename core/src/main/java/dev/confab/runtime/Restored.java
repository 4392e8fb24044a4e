package dev.confab.runtime;

import dev.confab.gossip.wire.Head;
import dev.confab.internal.node.RecoveryResults;
import dev.confab.rollout.RolloutPhase;
import java.util.SortedMap;

/**
 * What a backup brought into a data directory. Immutable.
 *
 * @param epoch the counter of the epoch that begins with the next start of the node
 * @param head how far the cluster had come that was backed up
 * @param oldest the oldest revision that can be read from its history
 */
public record Restored(long epoch, Head head, long oldest) {

    /** The rollouts that were open, by id, with their phase in the new epoch: aborted if for nodes, paused if for requests. */
    public SortedMap<String, RolloutPhase> rollouts() {
        return RecoveryResults.ROLLOUTS.of(this).phases();
    }

    /** The whole account in one line. */
    public String describe() {
        return "epoch " + epoch + " begins with revision " + (head.revision() + 1) + ", after " + head
                + "; its history can be read from revision " + oldest + " on"
                + RecoveryResults.ROLLOUTS.of(this).describe();
    }
}
