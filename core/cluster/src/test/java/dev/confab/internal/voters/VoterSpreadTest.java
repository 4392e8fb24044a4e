package dev.confab.internal.voters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.Seeds;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.raft.FakeLedger;
import dev.confab.internal.raft.TimeoutScale;
import dev.confab.internal.raft.VoterChange;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.raft.Voters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The leader's reconciler in virtual time. Node {@code a21-x} runs in region a, in its zone 2, on host 1 of that zone. */
@Tag("slow")
final class VoterSpreadTest {

    private static final int PATIENCE = 10;

    @Test
    @Tag("seeded")
    void shouldSurviveWhatAnyPlacementCouldAfterRandomOutages() {
        for (long seed : Seeds.upTo(150).toArray()) {
            Random random = new Random(seed);
            int voters = random.nextBoolean() ? 3 : 5;
            int[] sizes = random.ints(3, 1, 5).toArray();
            String[] names = IntStream.range(0, voters + random.nextInt(6))
                    .mapToObj(i -> "" + (char) ('a' + random.nextInt(sizes[0])) + random.nextInt(sizes[1])
                            + random.nextInt(sizes[2]) + "-" + i)
                    .toArray(String[]::new);
            Cluster cluster = new Cluster(voters, true, names);
            for (int outage = random.nextInt(3); outage > 0; outage--) {
                cluster.run(random.nextInt(3 * PATIENCE));
                cluster.outage(
                        names[random.nextInt(names.length)].substring(0, 1 + random.nextInt(3)),
                        random.nextInt(3 * PATIENCE));
            }

            Set<Integer> survived = Set.of();
            for (int second = 0; second < 15 * PATIENCE; second++) {
                cluster.run(1);
                if (second > 2 * PATIENCE) { // by then the voters are complete again
                    assertThat(survivedLevels(cluster.voting()))
                            .as("seed %d", seed)
                            .containsAll(survived);
                    survived = survivedLevels(cluster.voting());
                }
            }
            List<String> settled = cluster.voting();
            cluster.run(5 * PATIENCE);

            assertThat(survived).as("seed %d", seed).isEqualTo(possibleLevels(names, voters));
            assertThat(cluster.voting()).as("seed %d", seed).hasSize(voters).isEqualTo(settled);
            assertThat(cluster.spread.problem()).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void shouldMoveOneVoteAfterEachPatience() {
        Cluster cluster = new Cluster(3, true, "a11", "a12", "a13", "b11", "c11");

        assertThat(cluster.run(PATIENCE)).containsExactly("a11", "a12", "a13");
        assertThat(cluster.run(PATIENCE)).containsExactly("a11", "a13", "b11");
        assertThat(cluster.run(PATIENCE)).containsExactly("a11", "b11", "c11");
    }

    @Test
    void shouldWaitTwiceAsLongAfterTheSecondOutageOfARegion() {
        Cluster cluster = new Cluster(3, true, "a11", "b11", "c11", "a12");

        cluster.outage("c", 2 * PATIENCE);
        assertThat(cluster.run(PATIENCE + 5)).contains("c11");
        cluster.outage("c", 2 * PATIENCE);

        assertThat(cluster.run(2 * PATIENCE)).doesNotContain("c11");
        assertThat(cluster.run(5)).contains("c11");
    }

    @Test
    void shouldNeitherMoveNorComplainIfOnlyUnfitNodesAreElsewhere() {
        Cluster cluster =
                new Cluster(3, true, "a11", "a12", "a13", "b11-ephemeral", "c11-diskless", "d11-demote", "unlabelled");

        assertThat(cluster.run(20 * PATIENCE)).containsExactly("a11", "a12", "a13");
        assertThat(cluster.spread.problem()).isEmpty();
    }

    @Test
    void shouldGiveAPromotedNodeItsVoteBack() {
        assertThat(new Cluster(3, true, "a11", "a12", "b11", "c11-promote").run(2 * PATIENCE))
                .contains("c11-promote");
    }

    @Test
    void shouldMoveNothingIfItIsTurnedOff() {
        assertThat(new Cluster(3, false, "a11", "a12", "a13", "b11").run(5 * PATIENCE))
                .doesNotContain("b11");
    }

    @Test
    void shouldHandOverIfOnlyTheLeadersVoteCanMove() {
        assertThat(new Cluster(3, true, "a11", "a12-promote", "b11", "c11").run(5 * PATIENCE))
                .containsExactly("a12-promote", "b11", "c11");
    }

    @Test
    void shouldReportARolloutThatIsInTheWayUntilItEnds() {
        Cluster cluster = new Cluster(3, true, "a11", "a12", "b11", "c11");
        cluster.holders.add(PeerId.of("c11"));

        assertThat(cluster.run(6 * PATIENCE)).doesNotContain("c11");
        assertThat(cluster.spread.problem().orElseThrow()).contains("region=a", "c11", "rollout");

        cluster.holders.clear();

        assertThat(cluster.run(5)).contains("c11");
        assertThat(cluster.spread.problem()).isEmpty();
    }

    /** A level is the length of the prefix that names its places. */
    private static Set<Integer> survivedLevels(List<String> voters) {
        return Stream.of(1, 2, 3)
                .filter(level -> voters.stream().allMatch(lost -> hasQuorumWithout(voters, lost.substring(0, level))))
                .collect(Collectors.toSet());
    }

    private static boolean hasQuorumWithout(List<String> voters, String place) {
        return 2 * voters.stream().filter(voter -> !voter.startsWith(place)).count() > voters.size();
    }

    private static Set<Integer> possibleLevels(String[] nodes, int voters) {
        return IntStream.range(0, 1 << nodes.length)
                .filter(bits -> Integer.bitCount(bits) == voters)
                .mapToObj(bits -> BitSet.valueOf(new long[] {bits}).stream()
                        .mapToObj(i -> nodes[i])
                        .toList())
                .flatMap(chosen -> survivedLevels(chosen).stream())
                .collect(Collectors.toSet());
    }

    /** The first nodes vote, and the very first leads. */
    private static final class Cluster extends FakeLedger {

        final Set<PeerId> holders = new HashSet<>();
        final VoterSpread spread;
        private final List<String> names;
        private final int target;
        private VoterReconciler reconciler;
        private String leading;
        private String down = "nowhere";
        private int downSince;
        private int second;

        Cluster(int target, boolean isSpreading, String... names) {
            super(FakeLedger.voting(1, Arrays.copyOf(names, target)));
            this.target = target;
            this.names = List.of(names);
            this.spread = new VoterSpread(
                    isSpreading, Duration.ofSeconds(PATIENCE), new DirectorySurvey(Cluster::hasDirectory));
            elect(names[0]);
        }

        private static CompletableFuture<Boolean> hasDirectory(VoterId id) {
            return CompletableFuture.completedFuture(!id.node().name().endsWith("diskless"));
        }

        private static Location locationOf(String name) {
            return name.equals("unlabelled")
                    ? Location.UNKNOWN
                    : new Location(name.substring(0, 1), name.substring(1, 2), name.substring(2, 3));
        }

        private void elect(String name) {
            leading = name;
            spread.clear();
            reconciler = new VoterReconciler(
                    () -> id(name),
                    locationOf(name),
                    () -> new VoterPolicy(target, Duration.ofSeconds(PATIENCE), false),
                    () -> ShrinkPolicy.NONE,
                    id -> false,
                    this::sights,
                    () -> holders,
                    (id, group) -> CompletableFuture.completedFuture(Optional.empty()),
                    node -> Optional.empty(),
                    () -> new PinnedVoters.Pins(names.stream()
                            .collect(Collectors.toMap(node -> node, node -> node.substring(node.indexOf('-') + 1)))),
                    new VoterShortage(Cluster::hasDirectory),
                    spread,
                    new FakeBackups().survey(""),
                    new ClosingReconciler(new FakeNodes(), Runnable::run, TimeoutScale.NONE, () -> 0),
                    Runnable::run,
                    TimeoutScale.NONE);
        }

        private List<VoterPolicy.Peer> sights() {
            return names.stream()
                    .filter(name -> !name.equals(leading) && (!name.startsWith(down) || voters.isMember(id(name))))
                    .map(name -> new VoterPolicy.Peer(
                            id(name),
                            Duration.ofSeconds(name.startsWith(down) ? second - downSince : 0),
                            true,
                            name.endsWith("ephemeral"),
                            locationOf(name)))
                    .toList();
        }

        List<String> voting() {
            return voters.voting().stream().map(id -> id.node().name()).toList();
        }

        List<String> run(int seconds) {
            for (int i = 0; i < seconds; i++) {
                isLeader = hasQuorumWithout(voting(), down);
                if (isLeader && leading.startsWith(down)) {
                    electAnother();
                }
                reconciler.onTick(this, ++second * 1_000_000_000L);
            }
            return voting();
        }

        void outage(String place, int seconds) {
            down = place;
            downSince = second;
            run(seconds);
            down = "nowhere";
        }

        private void electAnother() {
            elect(voting().stream()
                    .filter(name -> !name.equals(leading) && !name.startsWith(down))
                    .findFirst()
                    .orElseThrow());
        }

        @Override
        public CompletableFuture<Boolean> handOver(Predicate<VoterId> successors, Duration deadline) {
            electAnother();
            return CompletableFuture.completedFuture(true);
        }

        @Override
        public List<VoterId> caughtUp() {
            return voters.seats().stream()
                    .filter(seat -> !seat.isVoting())
                    .map(Voters.Seat::id)
                    .toList();
        }

        @Override
        public CompletableFuture<Voters> change(VoterChange asked, Duration deadline) {
            List<Voters.Seat> seats = new ArrayList<>(voters.seats());
            seats.removeIf(seat -> seat.id().equals(asked.id()));
            if (!(asked instanceof VoterChange.Remove)) {
                seats.add(new Voters.Seat(asked.id(), asked instanceof VoterChange.Promote));
            }
            voters = new Voters(1, voters.index() + 1, seats, true);
            return CompletableFuture.completedFuture(voters);
        }
    }
}
