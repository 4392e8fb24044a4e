package dev.confab.internal.rollout;

import static dev.confab.internal.rollout.SimulatedRollout.LISTENS;
import static dev.confab.internal.rollout.SimulatedRollout.READS_BOTH;
import static dev.confab.internal.rollout.SimulatedRollout.reads;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.state.rollout.RolloutAction;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Who is chosen, and whose evidence counts. Three voters and 20 followers listen to the whole namespace. */
@Tag("slow")
@ParameterizedClass
@EnumSource(Instances.class)
final class ReadersTest {

    @Parameter
    private Instances instances;

    private SimulatedRollout fleet;

    @BeforeEach
    void listen() {
        fleet = new SimulatedRollout(instances, 3, 20, Audience.nodes(), Step.nodes(1), Step.nodes(2));
        fleet.usualUse = LISTENS;
    }

    @Test
    void shouldChooseAVoterThatReadsBeforeFollowersThatDoNot() {
        fleet.voters.forEach(voter -> fleet.uses.put(voter, READS_BOTH));

        fleet.run(1);

        assertThat(fleet.holders()).singleElement().isIn(fleet.voters);
    }

    @Test
    void shouldChooseAReaderOfEachKey() {
        PeerId first = pod("orders", 0, reads(0b01));
        PeerId second = pod("billing", 0, reads(0b10));

        fleet.run(1);

        assertThat(fleet.holders()).containsExactlyInAnyOrder(first, second);
    }

    @Test
    void shouldSpreadAStepOverTheApplicationsThatRead() {
        for (int i = 0; i < 20; i++) {
            pod("orders", i, READS_BOTH);
            pod("billing", 0, READS_BOTH);
        }

        fleet.run(70);

        assertThat(fleet.holders()).hasSize(2).contains(fleet.idOf("billing-0"));
    }

    @Test
    void shouldCountACheckOnlyIfNobodyHasASetting() {
        PeerId checked = pod("billing", 0, KeyUse.NONE);
        fleet.withCheck.add(checked);
        fleet.run(1);
        assertThat(fleet.holders()).containsExactly(checked);

        fleet.uses.put(fleet.leader(), reads(0b10));
        fleet.run(600);

        assertThat(fleet.summary())
                .isEqualTo(
                        "paused, step 1 of 2 (1 node); too little evidence: only nodes that have not tried the candidates read app b: voter-1");
    }

    @Test
    void shouldRememberReadersThatAreGoneUntilItIsResumed() {
        PeerId reader = pod("orders", 0, READS_BOTH);
        fleet.run(62);

        fleet.stop(reader, MemberState.LEFT);
        fleet.run(600);

        assertThat(fleet.summary()).startsWith("paused, step 2").contains("read app a, app b are gone");

        fleet.control(RolloutAction.RESUME);
        fleet.run(100);
        assertThat(fleet.summary()).startsWith("promoted").endsWith("no node is known to read app a, app b");
    }

    @Test
    void shouldSayWhatAPromotionHasNotShown() {
        pod(
                "orders",
                0,
                new KeyUse(reads(0b01).read(), reads(0b01).read(), reads(0b01).read()));

        fleet.run(200);

        assertThat(fleet.summary())
                .startsWith("promoted")
                .endsWith("; no node is known to read app b; not tried, needs a restart: app a");
    }

    @Test
    void shouldCallOnlyThoseWellThatWereSeenAndWaitForNoRequests() {
        fleet.coverages.put(pod("orders", 0, READS_BOTH), RequestCoverage.COMPARED);
        PeerId idle = pod("billing", 0, READS_BOTH);
        fleet.coverages.put(idle, RequestCoverage.TOO_FEW);

        fleet.run(130);

        assertThat(fleet.summary())
                .startsWith("promoted")
                .endsWith("; 1 node stayed well for 1m at step 2, and 1 more ran; too few requests on " + idle);
    }

    @Test
    void shouldNotTakeANodeThatCountsRequestsForAReader() {
        fleet.nodes.keySet().forEach(node -> fleet.coverages.put(node, RequestCoverage.COMPARED));

        fleet.run(130);

        assertThat(fleet.summary())
                .endsWith("2 nodes stayed well for 1m at step 2; no node is known to read app a, app b");
    }

    @Test
    void shouldPauseOnceIfEveryKeyNeedsARestart() {
        pod("orders", 0, needingRestart(0b11, 0b11));
        fleet.run(600);
        assertThat(fleet.summary()).startsWith("paused, step 1").contains("every key needs a restart (app a, app b)");

        fleet.control(RolloutAction.RESUME);
        fleet.run(130);

        assertThat(fleet.summary()).startsWith("promoted").endsWith("not tried, needs a restart: app a, app b");
    }

    @Test
    void shouldNotCallAHolderWellThatUsesNoCandidateUntilItRestarts() {
        PeerId untried = pod("orders", 0, needingRestart(0b11, 0b11));
        fleet.coverages.put(untried, RequestCoverage.COMPARED);
        fleet.run(600);

        fleet.control(RolloutAction.RESUME);
        fleet.run(130);

        assertThat(fleet.summary()).contains("restart needed on " + untried).doesNotContain("stayed well");
    }

    @Test
    void shouldNotPauseIfOneKeyOnlyPossiblyNeedsARestart() {
        pod("orders", 0, needingRestart(0b11, 0b01));

        fleet.run(130);

        assertThat(fleet.summary()).startsWith("promoted").doesNotContain("restart needed");
    }

    @Test
    void shouldNotPauseIfAHolderHasStartedWithTheCandidates() {
        pod("orders", 0, READS_BOTH);
        fleet.run(5);
        pod("billing", 0, needingRestart(0b11, 0b11));

        fleet.run(130);

        assertThat(fleet.summary()).startsWith("promoted").contains("needs a restart");
    }

    private static KeyUse needingRestart(long keys, long surely) {
        return new KeyUse(
                READS_BOTH.reached(),
                READS_BOTH.read(),
                reads(keys).read(),
                reads(surely).read());
    }

    @Test
    void shouldMoveFromACheckToAReaderThatStartsLater() {
        fleet.withCheck.add(pod("billing", 0, KeyUse.NONE));
        fleet.run(10);

        PeerId reader = pod("orders", 0, READS_BOTH);
        fleet.run(60);
        assertThat(fleet.holders()).containsExactly(reader);
        fleet.run(200);

        assertThat(fleet.summary()).startsWith("promoted");
    }

    private PeerId pod(String application, int number, KeyUse use) {
        PeerId pod = fleet.join(application + "-" + number, Map.of("application", application));
        fleet.uses.put(pod, use);
        return pod;
    }
}
