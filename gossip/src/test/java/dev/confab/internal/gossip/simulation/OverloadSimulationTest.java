package dev.confab.internal.gossip.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.SeededTest;
import dev.confab.internal.gossip.membership.MembershipCodec;
import dev.confab.internal.gossip.membership.MembershipMessage;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A node that is short of processor time makes no more work for itself or others, and two minutes after a shortage the fleet costs what it
 * did before. If only some nodes were short, the minutes count from when they have caught up. See {@link Processor} for the costs.
 */
@Tag("slow")
final class OverloadSimulationTest {

    /** 400 nodes on two cores. An idle node needs an eighth of that. */
    private static final double USUAL_SHARE = 0.005;

    /** Children, a parent, lazy links, voters, and the dead that were looked for lately. */
    private static final int CONNECTIONS_MAX = 10 + 1 + 3 + 3 + 4;

    private static final int ENTRY_BYTES = 200;
    private static final Conditions CONDITIONS = Conditions.latency(Duration.ofMillis(1), Duration.ofMillis(5));

    /** For one node and second. */
    private record Cost(double millis, double messages) {}

    @SeededTest(4)
    void shouldCalmDownAfterAShortageOfSomeOrAllNodes(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        double starved = seed % 2 == 1 ? 1 : 0.2 + 0.6 * random.nextDouble();
        calmDown(100, starved, 0.0002 + 0.0004 * random.nextDouble(), seed);
    }

    @Test
    @Tag("soak")
    void shouldCalmDownWithTwoThousandNodes() {
        assertThat(Runtime.getRuntime().maxMemory())
                .as("the heap; add -Dconfab.tests.jvm=-Xmx6g")
                .isGreaterThan(4L << 30);
        calmDown(2_000, 1, 0.0004, 1);
    }

    @Test
    void shouldNoticeACrashWhileAllNodesAreShortOfProcessorTime() {
        WholeFleet fleet = settled(40, 1);
        IntStream.range(0, fleet.size()).forEach(node -> fleet.processor(node).limit(0.0006));
        fleet.run(30 * Network.SECOND);

        fleet.kill(17);

        assertThat(fleet.runUntil(() -> fleet.isGone(17), 300)).isLessThan(150);
    }

    @Test
    void shouldKeepTheTreeButNoOtherConnectionAfterChurn() {
        WholeFleet fleet = settled(150, 1);
        for (int node = 20; node < 80; node++) {
            fleet.kill(node);
            fleet.join();
            fleet.commit(ENTRY_BYTES);
            fleet.run(500 * Network.MILLI);
        }
        fleet.runUntil(fleet::isAgreed, 60);
        fleet.commit(ENTRY_BYTES);
        fleet.run(Network.SECOND);
        fleet.commit(ENTRY_BYTES);
        fleet.run(60 * Network.SECOND);
        long before = fleet.broadcastHandshakes();

        fleet.commit(ENTRY_BYTES);
        fleet.run(Network.SECOND);

        assertThat(fleet.broadcastHandshakes() - before)
                .as("only for pulls after a probe that overtook the push")
                .isLessThan(15);
        assertThat(fleet.connections().getAverage()).isLessThan(12);
        assertThat(fleet.connections().getMax()).isLessThanOrEqualTo(CONNECTIONS_MAX);
    }

    @Test
    void shouldCloseTheConnectionsOfASurvey() {
        WholeFleet fleet = settled(60, 1);
        byte[] question = MembershipCodec.encode(new MembershipMessage.Updates(List.of()));
        IntStream.range(0, 59)
                .forEach(node -> fleet.transport(59)
                        .send(WholeNode.addressOf(node), "gossip.membership", question)
                        .join());

        fleet.run(42 * Network.SECOND);

        assertThat(fleet.transport(59).connections()).isLessThanOrEqualTo(CONNECTIONS_MAX);
    }

    @Test
    void shouldKeepAllConnectionsWithoutDatagrams() {
        WholeFleet fleet = new WholeFleet(60, CONDITIONS, 1);
        IntStream.range(0, 60).forEach(node -> fleet.transport(node).hasDatagrams = false);

        fleet.run(150 * Network.SECOND);

        assertThat(fleet.connections().getMin()).isEqualTo(59);
    }

    private static void calmDown(int size, double starved, double share, long seed) {
        WholeFleet fleet = settled(size, seed);
        IntStream.range(0, size).forEach(node -> fleet.processor(node).limit(USUAL_SHARE));
        Cost before = cost(fleet, 20);
        double connections = fleet.connections().getAverage();

        IntStream.range((int) (size * (1 - starved)), size)
                .forEach(node -> fleet.processor(node).limit(share));
        Cost during = cost(fleet, 30);
        IntStream.range(0, size).forEach(node -> fleet.processor(node).limit(USUAL_SHARE));
        if (starved < 1) {
            awaitCatchUp(fleet);
        }
        fleet.run(120 * Network.SECOND);
        Cost after = cost(fleet, 20);

        System.out.printf("%d nodes: %s before, %s during, %s after%n", size, before, during, after);
        if (starved == 1) {
            assertThat(during.messages()).isLessThan(before.messages());
            assertThat(fleet.wrongVerdicts()).as("of all pairs").isLessThan(size * size / 4);
        }
        assertThat(fleet.isAgreed()).isTrue();
        assertThat(after.millis()).isLessThan(1.1 * before.millis());
        assertThat(fleet.connections().getAverage()).isLessThan(connections + 1);
        Spread spread = fleet.commit(ENTRY_BYTES);
        fleet.run(2 * Network.SECOND);
        assertThat(spread.millis(1, fleet.running(0))).isLessThan(500);
    }

    /**
     * Nodes that were never short keep their timeouts and their rate of news, by design. They accuse each node that answers from a backlog,
     * and those news take most of its share, so it is still short. That must end, but no time is promised: the limit only stops the run.
     */
    private static void awaitCatchUp(WholeFleet fleet) {
        fleet.runUntil(
                () -> IntStream.range(0, fleet.size())
                        .noneMatch(node -> fleet.processor(node).hasBacklog()),
                600);
    }

    private static WholeFleet settled(int size, long seed) {
        WholeFleet fleet = new WholeFleet(size, CONDITIONS, seed);
        fleet.runUntil(fleet::isAgreed, 120);
        fleet.commit(ENTRY_BYTES);
        fleet.run(60 * Network.SECOND);
        return fleet;
    }

    private static Cost cost(WholeFleet fleet, int seconds) {
        long nanos = spentNanos(fleet);
        long messages = fleet.messages();
        fleet.run(seconds * Network.SECOND);
        double each = fleet.size() * seconds;
        return new Cost((spentNanos(fleet) - nanos) / each / Network.MILLI, (fleet.messages() - messages) / each);
    }

    private static long spentNanos(WholeFleet fleet) {
        return IntStream.range(0, fleet.size())
                .mapToLong(node -> fleet.processor(node).spentNanos())
                .sum();
    }
}
