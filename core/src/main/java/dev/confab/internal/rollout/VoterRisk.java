package dev.confab.internal.rollout;

import dev.confab.gossip.wire.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The voters as a step must see them: a value that kills its process must not kill the quorum that has to take it back. Immutable.
 *
 * @param members those that vote, and those that are about to
 * @param gone voters that are dead or have left
 * @param withCandidates the nodes in any open rollout for nodes
 */
record VoterRisk(PeerId leader, Set<PeerId> voting, Set<PeerId> members, Set<PeerId> gone, Set<PeerId> withCandidates) {

    static int minorityOf(int voters) {
        return Math.max(0, voters - 1) / 2;
    }

    /** Those that can have candidates at the same time. Voters that did not answer count as lost already. */
    List<PeerId> admissible(List<PeerId> inOrder, Reports reports) {
        Set<PeerId> atRisk = voting.stream()
                .filter(voter -> withCandidates.contains(voter) || !reports.hasAnswered(voter))
                .collect(Collectors.toCollection(HashSet::new));
        List<PeerId> admissible = new ArrayList<>();
        for (PeerId node : inOrder) {
            int risked = atRisk.size() + (atRisk.contains(node) ? 0 : 1);
            if (voting.contains(node) && !node.equals(leader) && risked <= minorityOf(voting.size())) {
                atRisk.add(node);
                admissible.add(node);
            }
        }
        return admissible;
    }

    /** Why those nodes must give their candidates up. No step leads there, but the loss of a voter or a recovery can. */
    Optional<String> danger(Collection<PeerId> holders, Reports reports) {
        long atRisk = voting.stream()
                .filter(voter -> withCandidates.contains(voter) || gone.contains(voter))
                .count();
        if (atRisk > minorityOf(voting.size()) && holders.stream().anyMatch(voting::contains)) {
            return Optional.of("a voter is gone, and the quorum depends on one that has the candidates");
        }
        Set<PeerId> spares = reports.byNode().entrySet().stream()
                .filter(entry -> entry.getValue().canVote() && !voting.contains(entry.getKey()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return !gone.isEmpty()
                        && withCandidates.containsAll(spares)
                        && holders.stream().anyMatch(spares::contains)
                ? Optional.of("a voter is gone, and all nodes that could replace it have candidates")
                : Optional.empty();
    }
}
