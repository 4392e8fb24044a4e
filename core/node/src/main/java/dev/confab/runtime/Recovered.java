package dev.confab.runtime;

import dev.confab.access.AccessMode;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.model.Pending;
import dev.confab.rollout.RolloutPhase;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a recovery found and did, in words an operator can file. Immutable.
 *
 * @param epoch the counter of the epoch that begins with the next start of the node
 * @param kept the copy with which it begins: the most advanced one that was reached
 * @param own how far this node's own copy had come before it asked the others
 * @param heard how far the nodes had come that answered
 * @param silent the voters that did not answer: what they acknowledged above {@code kept} is lost
 * @param rollouts the rollouts that were open, by id, with their phase in the new epoch: aborted if for nodes, paused if for requests
 * @param accessMode the mode of permissions in the new epoch
 * @param asOf the time of the last commit that is kept. Later revocations and key rotations must be repeated
 * @param permissionChanges how grants, mode and seals of a {@linkplain UntrustedCopies#trust trusted follower's} copy differ from
 *     the newest copy of voters and backups, one line each, for a person to read. Empty if no follower's copy is taken
 * @param remarks what {@link #describe} says about the copy, permissions, rollouts and schedules, for a person to read
 * @param schedules the scheduled changes that come back, sorted by due time. Those that are overdue take effect when the epoch begins
 */
public record Recovered(
        long epoch,
        Head kept,
        Head own,
        Map<PeerId, Head> heard,
        List<PeerId> silent,
        SortedMap<String, RolloutPhase> rollouts,
        AccessMode accessMode,
        Instant asOf,
        List<String> permissionChanges,
        String remarks,
        List<Pending.Scheduled> schedules) {

    public Recovered {
        heard = Map.copyOf(heard);
        silent = List.copyOf(silent);
        rollouts = Collections.unmodifiableSortedMap(new TreeMap<>(rollouts));
        schedules = List.copyOf(schedules);
        permissionChanges = List.copyOf(permissionChanges);
    }

    /** The whole account in one line. */
    public String describe() {
        return "epoch " + epoch + " begins with revision " + kept.revision() + " (" + kept
                + "); this node had revision " + own.revision()
                + ". Nodes that answered: "
                + list(heard.entrySet().stream()
                        .map(node -> node.getKey() + " at revision "
                                + node.getValue().revision() + " of epoch "
                                + node.getValue().epoch().counter()))
                + ". Silent voters: " + list(silent.stream().map(PeerId::name))
                + ". All revisions up to " + kept.revision() + " of epoch "
                + kept.epoch().counter()
                + " are kept. Later ones are lost, even if they were acknowledged, and so are the writes of a majority"
                + " that is still running but cut off; " + remarks;
    }

    private static String list(Stream<String> items) {
        List<String> sorted = items.sorted().toList();
        return sorted.isEmpty() ? "none" : String.join(", ", sorted);
    }
}
