package dev.confab.internal.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.SeededTest;
import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.state.rollout.RolloutAction;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the leader and the preview make of nodes without the key of a sealed prefix. The three voters have none. */
@Tag("slow")
final class RolloutWithoutKeyTest {

    private SimulatedRollout fleet = create(Audience.nodes(), Step.percent(100));

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldWaitAndSayWhyUntilANodeHasTheKey(boolean isForRequests) {
        fleet = create(isForRequests ? Audience.requests() : Audience.nodes(), Step.percent(50));
        fleet.join("orders-0", Map.of());
        String why = "no node can try it: 4 nodes are left out for lack of the key for app; start ";

        assertThat(fleet.forecast().get(0)).startsWith("warning: " + why);
        fleet.run(200);
        assertThat(fleet.summary()).startsWith("paused").contains(why);

        joinWithKey("orders-0");
        fleet.control(RolloutAction.RESUME);
        fleet.run(200);
        assertThat(fleet.summary()).startsWith("promoted").contains("1 node ran");
    }

    @Test
    void shouldChooseOnlyNodesWithTheKeyAndCountTheOthers() {
        PeerId reader = joinWithKey("orders-0");
        String leftOut = "3 nodes are left out for lack of the key for app";

        assertThat(fleet.forecast())
                .containsExactly(
                        "to " + Audience.nodes() + ": 1 now, of which 1 can have it before the promotion; " + leftOut,
                        "step 1: 1 of 1 node, observed for 1m",
                        "no check on orders-0, so failing requests would go unnoticed there",
                        "then it is promoted for everybody");
        fleet.run(2);
        assertThat(fleet.holders()).containsExactly(reader);
        fleet.run(70);
        assertThat(fleet.summary()).startsWith("promoted").endsWith(leftOut);
    }

    @Test
    void shouldPauseIfOnlyNodesWithoutTheKeyReadAKey() {
        fleet.uses.put(joinWithKey("orders-0"), SimulatedRollout.reads(0b01));
        fleet.join("billing-0", Map.of());
        String why = "only nodes without the key for app read app b; start them with unseal(...)";

        assertThat(fleet.forecast()).contains("warning: " + why);
        fleet.run(200);
        assertThat(fleet.summary()).startsWith("paused").contains(why);
    }

    @Test
    void shouldNotCountVotersWithoutTheKeyAsLost() {
        PeerId follower = fleet.voters.get(0);
        fleet.withKey.add(follower);
        fleet.uses.put(follower, SimulatedRollout.READS_BOTH);

        fleet.run(2);

        assertThat(fleet.holders()).containsExactly(follower);
    }

    @Test
    void shouldAbortUnderANewLeaderForAHolderThatDiedBefore() {
        PeerId holder = joinWithKey("orders-0");
        fleet.run(5);

        fleet.stop(holder, MemberState.DEAD);
        fleet.term++;
        fleet.run(1);

        assertThat(fleet.summary()).startsWith("aborted").contains("orders-0: it died");
    }

    @SeededTest(6)
    void shouldEndAlikeWhateverNodesWithoutTheKeySayOrDo(long seed) {
        Random random = new Random(seed);
        fleet = create(seed % 2 == 0 ? Audience.requests() : Audience.nodes(), Step.percent(50));
        boolean hasReader = seed > 2;
        if (hasReader) {
            joinWithKey("orders-0");
        }
        SimulatedStrangers strangers = new SimulatedStrangers(fleet, random);
        fleet.findings = (node, well) -> SimulatedStrangers.isStranger(node) ? strangers.lie(0b11) : well;

        for (int second = 0; second < 200; second++) {
            strangers.step();
            fleet.run(1);
        }

        assertThat(fleet.summary()).as("seed %d", seed).startsWith(hasReader ? "promoted" : "paused");
    }

    private static SimulatedRollout create(Audience audience, Step step) {
        SimulatedRollout fleet = new SimulatedRollout(3, 0, audience, step);
        fleet.voters.forEach(voter -> fleet.uses.put(voter, KeyUse.NONE));
        fleet.seal();
        return fleet;
    }

    private PeerId joinWithKey(String name) {
        PeerId node = fleet.join(name, Map.of());
        fleet.withKey.add(node);
        return node;
    }
}
