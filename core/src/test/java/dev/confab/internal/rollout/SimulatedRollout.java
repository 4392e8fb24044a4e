package dev.confab.internal.rollout;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.NodeMetadata;
import dev.confab.internal.state.Client;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.rollout.RolloutAction;
import dev.confab.internal.state.rollout.RolloutPlan;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One rollout in virtual time: the state machine, a judge on each voter, and nodes that answer as a test says. */
final class SimulatedRollout {

    static final int OBSERVED_SECONDS = 60;

    /** Of a node that reads both keys of two. */
    static final BitSet BOTH_KEYS = BitSet.valueOf(new long[] {3});

    private static final long SECOND = 1_000_000_000;

    final Client client = Client.founded();
    final Map<PeerId, Member> nodes = new TreeMap<>();
    final List<PeerId> voters = new ArrayList<>();
    final Set<PeerId> silent = new HashSet<>();
    final Set<PeerId> withDisk = new HashSet<>();
    final Set<PeerId> outdated = new HashSet<>();
    final Set<PeerId> inOtherRollouts = new HashSet<>();
    final Map<PeerId, Long> starts = new HashMap<>();
    BiFunction<PeerId, NodeReport.Finding, NodeReport.Finding> findings = (node, well) -> well;
    boolean hasLeader = true;
    int term = 1;

    private final Map<PeerId, RolloutJudge> judges = new HashMap<>();
    private final Map<PeerId, Long> takenNanos = new HashMap<>();
    private long now = -100 * SECOND;

    SimulatedRollout(int voterCount, int followers, Audience audience, Step... steps) {
        IntStream.range(0, voterCount).forEach(i -> voters.add(join("voter-" + i, Map.of())));
        IntStream.range(0, followers).forEach(i -> join("follower-" + i, Map.of()));
        client.send(new Command.StartRollout(
                new RolloutPlan(audience, List.of(steps), Duration.ofSeconds(OBSERVED_SECONDS)),
                List.of(new Operation.Put("app", "a", "1")),
                false));
    }

    PeerId join(String name, Map<String, String> labels) {
        PeerId id = PeerId.of(name);
        nodes.put(id, new Member(id, new Address(name, 1), 1, MemberState.ALIVE, NodeMetadata.of(labels)));
        return id;
    }

    void stop(PeerId node, MemberState state) {
        silent.add(node);
        nodes.put(node, nodes.get(node).as(state));
    }

    PeerId leader() {
        return voters.get(term % voters.size());
    }

    RolloutRecord rollout() {
        return Rollouts.find(client.machine.state(), "r2").orElseThrow();
    }

    String summary() {
        return rollout().summary() + "; " + rollout().progress().note();
    }

    List<PeerId> holders() {
        RolloutRecord rollout = rollout();
        return nodes.values().stream()
                .filter(node -> NodeAudience.includes(rollout, node))
                .map(Member::id)
                .toList();
    }

    void control(RolloutAction action) {
        client.send(Command.ControlRollout.byHand("r2", action));
    }

    /** One round each second. */
    void run(int seconds) {
        for (int i = 0; i < seconds && rollout().progress().phase().isOpen(); i++) {
            now += SECOND;
            round(rollout());
        }
    }

    private void round(RolloutRecord rollout) {
        holders().forEach(node -> takenNanos.putIfAbsent(node, now));
        voters.forEach(voter -> judges.computeIfAbsent(voter, absent -> new RolloutJudge(rollout))
                .beginRound(rollout, hasLeader && voter.equals(leader()) ? term : 0, nodes, now));
        if (hasLeader) {
            RolloutJudge judge = judges.get(leader());
            Set<PeerId> atRisk = new HashSet<>(inOtherRollouts);
            atRisk.addAll(holders());
            Set<PeerId> gone = voters.stream()
                    .filter(voter -> nodes.get(voter).state().isGone())
                    .collect(Collectors.toSet());
            VoterRisk risk = new VoterRisk(leader(), Set.copyOf(voters), Set.copyOf(voters), gone, atRisk);
            Map<PeerId, NodeReport> reports = nodes.values().stream()
                    .filter(node -> judge.needsReportOf(node, risk))
                    .map(Member::id)
                    .filter(node -> !silent.contains(node) && !outdated.contains(node))
                    .collect(Collectors.toMap(node -> node, node -> report(node, rollout)));

            judge.decide(new Reports(reports, outdated), risk).ifPresent(client::send);
        }
    }

    private NodeReport report(PeerId node, RolloutRecord rollout) {
        NodeReport.Finding well = new NodeReport.Finding(
                BOTH_KEYS,
                now - takenNanos.getOrDefault(node, now + 1),
                rollout.progress().step(),
                "");
        return NodeReport.decode(new NodeReport(
                        starts.getOrDefault(node, 0L),
                        withDisk.contains(node),
                        Map.of("r2", findings.apply(node, well)))
                .encode());
    }
}
