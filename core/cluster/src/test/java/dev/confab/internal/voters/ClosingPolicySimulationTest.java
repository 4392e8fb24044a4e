package dev.confab.internal.voters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.Seeds;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.raft.FakeLedger;
import dev.confab.internal.raft.VoterChange;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.raft.Voters;
import dev.confab.internal.voters.ClosingPolicy.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * However nodes start and close, a majority of the voters always runs, every closing node is let go, and the cluster ends only if no node
 * stays, with exactly one voter. A node stops as soon as it is no member.
 */
final class ClosingPolicySimulationTest {

    private static final int SEEDS = 500;
    private static final int EVENTS = 60;
    private static final int STEPS_MAX = 200;
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    @Test
    @Tag("seeded")
    void shouldKeepAMajorityRunningWhileNodesCloseAtRandom() {
        Seeds.each(SEEDS, seed -> new Cluster(new Random(seed)).run());
    }

    private static final class Cluster {
        private final Random random;
        private final int target;
        private final Map<VoterId, Boolean> seats = new TreeMap<>();
        private final Set<VoterId> running = new TreeSet<>();
        private final Set<VoterId> closing = new TreeSet<>();
        private final Set<VoterId> urgent = new HashSet<>();
        private final Set<VoterId> caughtUp = new HashSet<>();
        private final Set<PeerId> holders = new HashSet<>();
        private VoterId leader;
        private int names;
        private boolean hasEnded;

        Cluster(Random random) {
            this.random = random;
            this.target = 3 + 2 * random.nextInt(3);
            this.leader = start();
            seats.put(leader, true);
            for (int more = random.nextInt(target); more > 0; more--) {
                seats.put(start(), true);
            }
        }

        void run() {
            for (int i = 0; i < EVENTS && !hasEnded; i++) {
                disturb();
                step();
            }
            for (int i = 0; i < STEPS_MAX && !hasEnded; i++) {
                caughtUp.addAll(seats.keySet());
                if (!step()) {
                    break;
                }
            }
            if (!hasEnded) {
                assertThat(closing).as("still closing").isEmpty();
                assertGrown();
            }
        }

        private void assertGrown() {
            long able = running.size();
            long living = voting().stream().filter(running::contains).count();
            assertThat(living).as("living voters").isGreaterThanOrEqualTo(Math.min(target, able - 1 + able % 2));
        }

        private VoterId start() {
            VoterId id = FakeLedger.id("pod-" + random.nextInt(1_000) + "-" + names++);
            running.add(id);
            return id;
        }

        private void disturb() {
            VoterId any = List.copyOf(running).get(random.nextInt(running.size()));
            switch (random.nextInt(16)) {
                case 0, 1, 2, 3 -> start();
                case 4 -> holders.add(start().node());
                case 5, 6 -> closing.add(any);
                case 7 -> running.stream().filter(id -> random.nextInt(10) < 7).forEach(closing::add);
                case 8 -> closing.stream().filter(id -> random.nextBoolean()).forEach(urgent::add);
                case 9 -> kill(any);
                case 10 -> leader = voting().contains(any) ? any : leader;
                default -> caughtUp.addAll(seats.keySet());
            }
        }

        /** Only a loss that the group can bear. */
        private void kill(VoterId id) {
            running.remove(id);
            if (id.equals(leader) || !hasMajority()) {
                running.add(id);
            } else {
                closing.remove(id);
            }
        }

        /** Returns whether anything has changed. */
        private boolean step() {
            running.removeIf(id -> !seats.containsKey(id) && closing.remove(id));
            boolean hasChanged = seats.keySet().stream().anyMatch(closing::contains) ? stepForClosing() : stepAsUsual();
            assertThat(hasMajority()).as("a majority of %s runs", seats).isTrue();
            return hasChanged;
        }

        private boolean stepAsUsual() {
            Optional<VoterChange> next = new VoterPolicy(target, PATIENCE, true).next(situation(PATIENCE));
            next.filter(VoterChange.Add.class::isInstance)
                    .ifPresent(add -> holders.remove(add.id().node()));
            next.ifPresent(this::apply);
            return next.isPresent();
        }

        /** Gossip has not noticed any death yet. */
        private boolean stepForClosing() {
            Set<VoterId> notUrgent =
                    closing.stream().filter(id -> !urgent.contains(id)).collect(Collectors.toSet());
            Set<VoterId> silent =
                    seats.keySet().stream().filter(id -> !running.contains(id)).collect(Collectors.toSet());
            Step step = new ClosingPolicy(target, closing, urgent, notUrgent, silent, Set.of())
                    .next(situation(Duration.ZERO));
            if (step instanceof Step.Change change) {
                applyForClosing(change.change());
            } else if (step instanceof Step.HandOver handOver) {
                assertThat(running).contains(handOver.nextLeader());
                assertThat(closing.contains(handOver.nextLeader()) && !urgent.contains(leader))
                        .as("a needless handover to a closing voter")
                        .isFalse();
                leader = handOver.nextLeader();
            } else if (step instanceof Step.None) {
                assertThat(seats).containsOnlyKeys(leader);
                assertThat(running).as("the nodes that end with the cluster").containsExactly(leader);
                hasEnded = true;
            }
            return true;
        }

        private void applyForClosing(VoterChange change) {
            VoterId id = change.id();
            if (change instanceof VoterChange.Add && holders.contains(id.node())) {
                assertThat(spares()).as("spares beside a holder").allMatch(spare -> holders.contains(spare.node()));
                holders.remove(id.node());
            } else if (change instanceof VoterChange.Remove && voting().contains(id) && running.contains(id)) {
                boolean isHurried = voting().stream().anyMatch(urgent::contains);
                assertThat(voting().size() > target || isHurried || spares().isEmpty())
                        .as("%s goes after its successor has come", id)
                        .isTrue();
            }
            apply(change);
        }

        private void apply(VoterChange change) {
            assertThat(change.id()).isNotEqualTo(leader);
            if (change instanceof VoterChange.Remove) {
                seats.remove(change.id());
                caughtUp.remove(change.id());
            } else {
                assertThat(closing).doesNotContain(change.id());
                seats.put(change.id(), change instanceof VoterChange.Promote);
            }
        }

        private VoterPolicy.Situation situation(Duration absenceOfTheDead) {
            Set<VoterId> known = new TreeSet<>(running);
            known.addAll(seats.keySet());
            known.remove(leader);
            List<VoterPolicy.Peer> peers = known.stream()
                    .map(id -> new VoterPolicy.Peer(
                            id, running.contains(id) ? Duration.ZERO : absenceOfTheDead, true, false, Location.UNKNOWN))
                    .toList();
            List<Voters.Seat> list = new ArrayList<>();
            seats.forEach((id, isVoting) -> list.add(new Voters.Seat(id, isVoting)));
            Voters voters = new Voters(1, 1, list, true);
            return new VoterPolicy.Situation(
                    leader,
                    voters,
                    PATIENCE,
                    caughtUp,
                    Set.of(),
                    peers,
                    Set.of(),
                    Set.of(),
                    holders,
                    PinnedVoters.Pins.NONE,
                    Location.UNKNOWN,
                    Set.of(),
                    Set.of());
        }

        private List<VoterId> spares() {
            return running.stream()
                    .filter(id -> !seats.containsKey(id) && !closing.contains(id))
                    .toList();
        }

        private List<VoterId> voting() {
            return seats.keySet().stream().filter(seats::get).toList();
        }

        private boolean hasMajority() {
            return 2 * voting().stream().filter(running::contains).count() > voting().size();
        }
    }
}
