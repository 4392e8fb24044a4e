package dev.confab.internal.voters;

import dev.confab.internal.raft.VoterId;
import dev.confab.internal.voters.VoterPolicy.Situation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which closed voter the leader removes, so that voters that are no seeds do not take the majority with them. It removes none
 * while the others are a majority, so a rolling restart keeps its voters. Like {@link VoterPolicy}, it decides one step and remembers
 * nothing. Immutable.
 *
 * @param closed the nodes that are no seeds, and are closing or have closed in order; see {@link ClosedVoters}
 * @param isUrgent whether there is no more time to move a vote to a spare node
 */
record ShrinkPolicy(Set<VoterId> closed, boolean isUrgent) {

    static final ShrinkPolicy NONE = new ShrinkPolicy(Set.of(), false);

    /**
     * The voter to remove next. The one that waits for the leader goes last, since the majority needs it until then.
     *
     * @param isReplacing whether a spare node is being given a vote
     */
    Optional<VoterId> next(Situation now, boolean isReplacing) {
        if (!isClosingBesideASeed(now)
                || closed.contains(now.self())
                || !now.voters().isConfirmed()
                || (isReplacing && !isUrgent)) {
            return Optional.empty();
        }
        List<VoterId> removable =
                now.voters().voting().stream().filter(closed::contains).toList();
        int voting = now.voters().voting().size();
        int staying = staying(now).size();
        boolean losesMajority = 2 * staying <= voting;
        boolean removalHelps = 2 * staying > voting - removable.size();
        return losesMajority && removalHelps
                ? removable.stream().min(Comparator.comparing(now::isThere).thenComparing(now.leaving()::contains))
                : Optional.empty();
    }

    /** Whether the leader is closing too, and cannot remove itself: then the closing voters must wait for the next one. */
    boolean needsOtherLeader(Situation now) {
        return closed.contains(now.self()) && isClosingBesideASeed(now);
    }

    /** Without a running seed the cluster would shrink to whichever node happens to close last. */
    private boolean isClosingBesideASeed(Situation now) {
        return now.leaving().stream().anyMatch(closed::contains)
                && staying(now).stream().anyMatch(now.seeds()::contains);
    }

    private List<VoterId> staying(Situation now) {
        return now.voters().voting().stream()
                .filter(id -> id.equals(now.self()) || now.isThere(id))
                .filter(id -> !closed.contains(id) && !now.leaving().contains(id))
                .toList();
    }
}
