package dev.confab.internal.gossip.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.SeededTest;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All of gossip together: who is there is found out by the nodes themselves, and the tree is built from that. */
@Tag("slow")
final class WholeFleetTest {

    private static final int SIZE = 60;
    private static final int ENTRY_BYTES = 200;

    /**
     * A node that misses the push and the heads of its lazy links learns of the entry by its next probe (1 s), and waits before it pulls from
     * an unconnected peer (2 s). A lost pull costs up to the request timeout (2 s).
     */
    private static final long TO_HEAR = (1 + 2 + 2) * Network.SECOND;

    private static final Conditions CONDITIONS =
            Conditions.latency(Duration.ofMillis(1), Duration.ofMillis(50)).loss(0.01);

    /** Proves that an entry reaches all that live, whoever stands still, crashes and comes, and that nobody is wrongly given up. */
    @SeededTest(2)
    void shouldReachAllAndGiveUpNobodyWhoLives(long seed) {
        WholeFleet fleet = new WholeFleet(SIZE, CONDITIONS, seed);
        fleet.runUntil(fleet::isAgreed, 30);
        fleet.run(15 * Network.SECOND);
        fleet.befall(0.05, 2, seed);
        for (int i = 0; i < 5; i++) {
            int known = fleet.size();
            Spread spread = fleet.commit(ENTRY_BYTES);
            fleet.run(7 * Network.SECOND);
            boolean[] counts = Arrays.copyOf(fleet.running(TO_HEAR), known);

            assertThat(spread.millis(0.95, counts))
                    .as("seed %d, commit %d, by the push or a lazy link", seed, i)
                    .isLessThan(2_000);
            assertThat(spread.millis(1, counts))
                    .as("seed %d, commit %d, the last node", seed, i)
                    .isLessThan((double) TO_HEAR / Network.MILLI);
            assertThat(spread.copies()).as("payloads are counted").isPositive();
        }
        assertThat(fleet.size()).as("somebody came").isGreaterThan(SIZE);
        assertThat(fleet.wrongVerdicts()).isZero();
    }

    /** Proves that nodes to which nothing happens sleep: each is stepped for its own probe alone, as a rule. */
    @Test
    void shouldStepASilentNodeAboutOnceASecond() {
        WholeFleet fleet = new WholeFleet(4, Conditions.latency(Duration.ofMillis(1), Duration.ofMillis(2)), 1);
        fleet.runUntil(fleet::isAgreed, 30);
        fleet.commit(ENTRY_BYTES);
        fleet.run(30 * Network.SECOND);
        long before = fleet.steps();

        fleet.run(60 * Network.SECOND);

        assertThat((fleet.steps() - before) / fleet.size()).isBetween(55L, 75L);
    }

    @Test
    void shouldRepeatARunToTheBit() {
        assertThat(trace(7)).isEqualTo(trace(7)).isNotEqualTo(trace(8));
    }

    private static String trace(long seed) {
        WholeFleet fleet = new WholeFleet(SIZE, CONDITIONS, seed);
        fleet.befall(0.05, 2, seed);
        fleet.run(10 * Network.SECOND);
        Spread spread = fleet.commit(ENTRY_BYTES);
        fleet.run(5 * Network.SECOND);
        long[] curve = spread.curve(500, 10 * Network.MILLI, Arrays.copyOf(fleet.running(0), SIZE));
        return fleet.messages() + " " + fleet.bytes() + " " + Arrays.toString(curve);
    }
}
