package dev.confab.runtime;

import dev.confab.access.AccessMode;
import dev.confab.gossip.wire.Head;
import dev.confab.model.Pending;
import dev.confab.rollout.RolloutPhase;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a backup brought into a data directory. Immutable.
 *
 * @param epoch the counter of the epoch that begins with the next start of the node
 * @param head how far the cluster had come that was backed up
 * @param oldest the oldest revision that can be read from its history
 * @param rollouts the rollouts that were open, by id, with their phase in the new epoch: aborted if for nodes, paused if for requests
 * @param accessMode the mode of permissions in the new epoch
 * @param asOf the time of the last commit that is kept. Later revocations and key rotations must be repeated
 * @param historyBounds the least bounds that keep its history, such as {@code history.age=366d}; only those that the restore's options
 *     do not reach
 * @param remarks what {@link #describe} says about permissions, rollouts and schedules, for a person to read
 * @param schedules the scheduled changes that come back, sorted by due time. Those that are overdue take effect when the epoch begins
 */
public record Restored(
        long epoch,
        Head head,
        long oldest,
        SortedMap<String, RolloutPhase> rollouts,
        AccessMode accessMode,
        Instant asOf,
        List<String> historyBounds,
        String remarks,
        List<Pending.Scheduled> schedules) {

    public Restored {
        rollouts = Collections.unmodifiableSortedMap(new TreeMap<>(rollouts));
        schedules = List.copyOf(schedules);
        historyBounds = List.copyOf(historyBounds);
    }

    /** The whole account in one line. */
    public String describe() {
        return "epoch " + epoch + " begins with revision " + (head.revision() + 1) + ", after " + head
                + "; its history can be read from revision " + oldest + " on; " + remarks;
    }
}
