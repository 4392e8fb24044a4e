package dev.confab.internal.rollout;

import static dev.confab.internal.rollout.SimulatedRollout.OBSERVED_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.state.rollout.RolloutAction;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** What the leader does about a holder on which most requests are bad, without a proof. */
@Tag("slow")
@ParameterizedClass
@EnumSource(Instances.class)
final class DoubtsTest {

    private static final int PAUSE_SECONDS = 2 * OBSERVED_SECONDS + 40;

    @Parameter
    private Instances instances;

    private SimulatedRollout fleet;

    @BeforeEach
    void begin() {
        fleet = new SimulatedRollout(instances, 3, 6, Audience.nodes(), Step.nodes(3), Step.nodes(4));
        fleet.findings = (node, finding) ->
                finding.coverage().isDoubt() ? finding.pending(finding.coverage(), "figures") : finding;
        fleet.run(5);
    }

    @Test
    void shouldPauseEachStepAndPassItWhenResumed() {
        PeerId holder = doubt(0);

        for (int step = 1; step <= 2; step++) {
            fleet.run(3 * PAUSE_SECONDS);
            assertThat(fleet.summary())
                    .startsWith("paused, step " + step)
                    .contains("most requests fail or are slow on " + holder, "resume it");
            fleet.control(RolloutAction.RESUME);
        }
        fleet.run(PAUSE_SECONDS);

        assertThat(fleet.summary()).startsWith("promoted").contains("most requests fail or are slow on " + holder);
    }

    @Test
    void shouldPauseEachStepForSlowerRequestsAndPassItWhenResumed() {
        PeerId holder = fleet.holders().get(0);
        fleet.coverages.put(holder, RequestCoverage.SLOWER);

        for (int step = 1; step <= 2; step++) {
            fleet.run(2 * PAUSE_SECONDS);
            assertThat(fleet.summary())
                    .startsWith("paused, step " + step)
                    .contains("clearly more requests are slow on " + holder, "meant to be slower");
            fleet.control(RolloutAction.RESUME);
        }
        fleet.run(PAUSE_SECONDS);

        assertThat(fleet.summary()).startsWith("promoted").contains("clearly more requests are slow on " + holder);
    }

    @Test
    void shouldNotBeOverruledByResumingAPauseThatSomebodyMade() {
        doubt(0);
        fleet.run(OBSERVED_SECONDS + 10);
        fleet.control(RolloutAction.PAUSE);
        fleet.run(PAUSE_SECONDS);

        fleet.control(RolloutAction.RESUME);
        fleet.run(3 * PAUSE_SECONDS);

        assertThat(fleet.summary()).startsWith("paused, step 1");
    }

    @Test
    void shouldExcuseOnlyTheHoldersThatThePauseNamed() {
        doubt(0);
        fleet.run(PAUSE_SECONDS);
        PeerId later = doubt(1);

        fleet.control(RolloutAction.RESUME);
        fleet.run(3 * PAUSE_SECONDS);

        assertThat(fleet.summary()).startsWith("paused, step 1").contains("on " + later + " (");
    }

    @Test
    void shouldGoOnByItselfIfTheDoubtEnds() {
        PeerId holder = doubt(0);
        fleet.run(OBSERVED_SECONDS + 30);
        assertThat(fleet.summary()).startsWith("running, step 1");

        fleet.coverages.remove(holder);
        fleet.run(PAUSE_SECONDS);

        assertThat(fleet.summary()).startsWith("promoted");
    }

    @Test
    void shouldPauseForRequiredEvidenceAlsoAfterAResume() {
        requireEvidence();

        for (int i = 0; i < 2; i++) {
            fleet.run(PAUSE_SECONDS);
            assertThat(fleet.summary()).startsWith("paused, step 1").contains("is pending");
            fleet.control(RolloutAction.RESUME);
        }
    }

    @Test
    void shouldNotBlameTheCandidatesIfPendingHoldersLeaveLongAfterTheyTookThem() {
        requireEvidence();
        fleet.run(1_200);

        fleet.holders().stream().limit(2).forEach(holder -> fleet.stop(holder, MemberState.LEFT));
        fleet.run(1_200);

        assertThat(fleet.summary()).startsWith("paused, step 1");
    }

    private void requireEvidence() {
        fleet.findings = (node, finding) ->
                finding.wellNanos() < 0 ? finding : finding.pending(RequestCoverage.REQUIRED, "no evidence");
    }

    private PeerId doubt(int index) {
        PeerId holder = fleet.holders().get(index);
        fleet.coverages.put(holder, RequestCoverage.MOSTLY_BAD);
        return holder;
    }
}
