package dev.confab.internal.gossip.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.SeededTest;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** The links of the tree are open before the first commit needs them. */
@Tag("slow")
final class LinkOpeningSimulationTest {

    private static final Conditions CONDITIONS = Conditions.latency(Duration.ofMillis(1), Duration.ofMillis(2));
    private static final long DIALS_PER_SECOND_MAX = 25;
    private static final long LINKS_PER_NODE_MIN = 5;

    @SeededTest(3)
    void shouldNeedHardlyAHandshakeForTheFirstCommit(long seed) {
        WholeFleet fleet = deployed(seed);
        long before = fleet.broadcastHandshakes();

        fleet.commit(200);
        fleet.run(Network.SECOND);

        assertThat(fleet.broadcastHandshakes() - before)
                .as("a probe may overtake the push")
                .isLessThan(10);
    }

    @SeededTest(3)
    void shouldRepairALatePushOverOpenConnections(long seed) {
        WholeFleet fleet = deployed(seed);
        long before = fleet.broadcastHandshakes();
        IntStream.range(1, 50).forEach(node -> fleet.pause(node, 450 * Network.MILLI));

        fleet.commit(200);
        fleet.runUntil(() -> haveAll(fleet, 2), 1);

        assertThat(fleet.broadcastHandshakes() - before)
                .as("a busy peer may refer a pull to an unconnected node")
                .isLessThan(10);
    }

    @SeededTest(3)
    void shouldCatchUpAfterAPartitionWithoutAnotherPush(long seed) {
        for (int seconds : List.of(3, 100)) {
            WholeFleet fleet = new WholeFleet(40, CONDITIONS, seed);
            fleet.commit(200);
            fleet.run(90 * Network.SECOND);
            fleet.network().reach((from, to) -> (from < 30) == (to < 30));
            fleet.commit(200);
            fleet.run(seconds * Network.SECOND);

            fleet.network().reach((from, to) -> true);

            double healed = fleet.runUntil(() -> haveAll(fleet, 2), 60);
            assertThat(healed).as("seconds after a partition of %d s", seconds).isLessThan(2);
        }
    }

    @SeededTest(3)
    void shouldOpenNothingUntilADeploymentIsOver(long seed) {
        WholeFleet fleet = new WholeFleet(40, CONDITIONS, seed);

        for (int i = 0; i < 30; i++) {
            fleet.join();
            fleet.run(2 * Network.SECOND);
        }

        assertThat(fleet.linksOpenedAhead()).isZero();
        fleet.runUntil(() -> fleet.linksOpenedAhead() > 0, 60);
    }

    @SeededTest(3)
    void shouldSpreadTheDialsOfNodesThatStartedTogether(long seed) {
        WholeFleet fleet = new WholeFleet(150, CONDITIONS, seed);

        for (int seconds = 0; seconds < 120; seconds += 4) {
            long before = fleet.linksOpenedAhead();
            fleet.run(4 * Network.SECOND);
            assertThat(fleet.linksOpenedAhead() - before).isLessThan(4 * DIALS_PER_SECOND_MAX);
        }

        assertThat(fleet.linksOpenedAhead()).isGreaterThan(LINKS_PER_NODE_MIN * fleet.size());
    }

    @SeededTest(3)
    void shouldOpenNothingDuringAnOverloadAndCatchUpSlowly(long seed) {
        WholeFleet fleet = new WholeFleet(40, CONDITIONS, seed);
        SimulatedTransport leader = fleet.transport(0);
        fleet.run(120 * Network.SECOND);
        leader.delayNanos = Network.SECOND;
        fleet.run(10 * Network.SECOND);
        for (int node = 0; node < fleet.size(); node++) {
            leader.disconnect(WholeNode.addressOf(node));
        }

        fleet.run(60 * Network.SECOND);
        assertThat(leader.connections()).isZero();

        leader.delayNanos = 0;
        fleet.runUntil(() -> leader.connections() > 0, 60);
        assertThat(fleet.runUntil(() -> leader.connections() >= 6, 60)).isGreaterThan(7);
    }

    @SeededTest(3)
    void shouldLetSilentNodesSleepWithOpenLinksAndADeadMember(long seed) {
        WholeFleet fleet = new WholeFleet(40, CONDITIONS, seed);
        fleet.runUntil(fleet::isAgreed, 30);
        fleet.kill(39);
        fleet.run(120 * Network.SECOND);
        long steps = fleet.steps();
        long messages = fleet.messages();

        fleet.run(60 * Network.SECOND);

        assertThat((fleet.steps() - steps) / 39).isBetween(55L, 75L);
        assertThat((fleet.messages() - messages) / 39)
                .as("a probe and an answer a second")
                .isLessThan(125);
    }

    private static boolean haveAll(WholeFleet fleet, long revision) {
        return IntStream.range(0, fleet.size()).allMatch(node -> fleet.revision(node) == revision);
    }

    /** Two minutes after 150 nodes have joined a cluster with one commit. An empty node would pull without waiting for a push. */
    private static WholeFleet deployed(long seed) {
        WholeFleet fleet = new WholeFleet(WholeFleet.SEEDS, CONDITIONS, seed);
        fleet.commit(200);
        IntStream.range(0, 150).forEach(i -> fleet.join());
        fleet.run(120 * Network.SECOND);
        return fleet;
    }
}
