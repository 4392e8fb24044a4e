package dev.confab.internal.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.Seeds;
import dev.confab.gossip.wire.PeerId;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A preview says what will happen. */
final class ForecastTest {

    private static final Step[] STEPS = {Step.nodes(1), Step.percent(50), Step.percent(100)};

    @Test
    @Tag("seeded")
    void shouldEndAsTheRolloutDoes() {
        List<KeyUse> uses = List.of(KeyUse.NONE, KeyUse.NONE, SimulatedRollout.LISTENS, SimulatedRollout.reads(0b01));
        for (long seed : Seeds.upTo(100).toArray()) {
            Random random = new Random(seed * 0x9e3779b97f4a7c15L);
            Audience audience =
                    random.nextBoolean() ? Audience.nodes() : Audience.nodes().label("stage", "canary");
            SimulatedRollout fleet = new SimulatedRollout(1 + random.nextInt(5), random.nextInt(4), audience, STEPS);
            for (PeerId node : List.copyOf(fleet.nodes.keySet())) {
                fleet.join(node.name(), Map.of("stage", random.nextBoolean() ? "canary" : "main"));
                fleet.uses.put(node, uses.get(random.nextInt(uses.size())));
            }

            List<String> plan = fleet.forecast();
            fleet.run(200);

            String where = fleet.rollout().progress().step() == 0 ? "before the first step" : "at step 1";
            assertThat(plan)
                    .as("seed %s: %s", seed, fleet.summary())
                    .endsWith(
                            fleet.rollout().progress().phase() == RolloutPhase.PROMOTED
                                    ? "then it is promoted for everybody"
                                    : "it would pause " + where + ", and not be promoted");
        }
    }

    @Test
    void shouldCountOneHolderAmongThreeVoters() {
        assertThat(new SimulatedRollout(3, 0, Audience.nodes(), STEPS).forecast())
                .containsExactly(
                        "to nodes: 3 now, of which 1 can have it before the promotion",
                        "step 1: 1 of 3 nodes, observed for 1m",
                        "step 2: 1 of 3 nodes, observed for 1m",
                        "step 3: 1 of 3 nodes, observed for 1m",
                        "no check on voter-0, voter-1, voter-2, so failing requests would go unnoticed there",
                        "then it is promoted for everybody");
    }

    @Test
    void shouldNameTheLabelsThatNodesHaveButNotTheirNamespaces() {
        SimulatedRollout fleet = new SimulatedRollout(3, 0, Audience.nodes().label("application", "odrers"), STEPS);
        fleet.join("orders-0", Map.of("application", "orders", "confab-namespace", "globex/orders"));

        assertThat(fleet.forecast().get(0)).startsWith("warning: there are no").endsWith("labels application=orders");
    }

    @Test
    void shouldWarnOfKeysThatNobodyReads() {
        SimulatedRollout fleet = new SimulatedRollout(3, 1, Audience.nodes(), STEPS);
        fleet.usualUse = SimulatedRollout.LISTENS;

        assertThat(fleet.forecast()).contains("warning: no node is known to read app a, app b");
    }

    @Test
    void shouldNotPromiseAPromotionThatNeedsRequestsWhichNobodyServes() {
        SimulatedRollout fleet = new SimulatedRollout(3, 0, Audience.requests(), Step.percent(10));
        fleet.usualUse = KeyUse.NONE;

        assertThat(fleet.forecast()).endsWith("it would pause at step 1, and not be promoted");
    }
}
