package dev.confab.internal.rollout;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.state.rollout.Admission;
import dev.confab.internal.state.rollout.AudienceHash;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.rollout.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Chooses the nodes of a step: those that have the candidates already, then followers by their position, then voters. Pure. */
final class StepPlanner {

    private StepPlanner() {}

    /** The admission for the requested step. Only nodes that answered count. */
    static Admission admission(RolloutRecord rollout, Collection<Member> nodes, Reports reports, VoterRisk voters) {
        List<Member> audience = nodes.stream()
                .filter(node -> NodeAudience.matches(rollout.plan().audience(), node) && reports.hasAnswered(node.id()))
                .toList();
        Step step = rollout.plan().step(rollout.progress().requestedStep());
        Admission before = rollout.progress().admission();
        Set<PeerId> included = nodes.stream()
                .filter(node -> NodeAudience.includes(rollout, node))
                .map(Member::id)
                .collect(Collectors.toSet());
        List<PeerId> others = audience.stream()
                .map(Member::id)
                .filter(node -> !included.contains(node))
                .sorted(Comparator.comparingLong(node -> rollout.position(node.name())))
                .toList();
        int have = audience.size() - others.size();
        long missing = Math.max(0, step.countOf(audience.size()) - have);

        List<PeerId> followers = others.stream()
                .filter(node -> !voters.members().contains(node))
                .limit(missing)
                .toList();
        long threshold = step.equals(Step.percent(100))
                ? AudienceHash.POSITIONS // nodes that join later too
                : followers.stream()
                        .mapToLong(node -> rollout.position(node.name()) + 1)
                        .reduce(before.threshold(), Math::max);

        List<PeerId> newVoters = voters.admissible(others, reports).stream()
                .limit(Math.max(0, missing - followers.size() - silentFollowers(rollout, nodes, reports, voters)))
                .toList();
        List<String> admitted = new ArrayList<>(before.admittedVoters());
        List<String> excluded = new ArrayList<>();
        voters.members()
                .forEach(member -> (included.contains(member) || newVoters.contains(member) ? admitted : excluded)
                        .add(member.name()));
        // A former voter may be below the threshold, and waits for its turn all the same.
        others.stream()
                .filter(node -> !followers.contains(node) && !newVoters.contains(node))
                .map(PeerId::name)
                .filter(before.excludedVoters()::contains)
                .forEach(excluded::add);
        return new Admission(threshold, admitted, excluded, have + followers.size() + newVoters.size());
    }

    /** No voter takes the place of one of these: it may only be slow. */
    private static long silentFollowers(
            RolloutRecord rollout, Collection<Member> nodes, Reports reports, VoterRisk voters) {
        return nodes.stream()
                .filter(node -> !node.state().isGone()
                        && NodeAudience.matches(rollout.plan().audience(), node))
                .map(Member::id)
                .filter(node -> !voters.members().contains(node)
                        && !reports.hasAnswered(node)
                        && !reports.outdated().contains(node))
                .count();
    }
}
