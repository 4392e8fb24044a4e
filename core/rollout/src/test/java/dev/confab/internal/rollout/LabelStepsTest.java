package dev.confab.internal.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.gossip.membership.MemberState;
import dev.confab.internal.state.Client;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.rollout.RolloutAction;
import dev.confab.internal.state.rollout.RolloutPlan;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three voters without labels, and three followers in each of eu, us and ap. */
@Tag("slow")
@ParameterizedClass
@EnumSource(Instances.class)
final class LabelStepsTest {

    @Parameter
    private Instances instances;

    private static final int STEP_SECONDS = SimulatedRollout.OBSERVED_SECONDS + 5;

    @Test
    void shouldGoRegionByRegionAndBeginInTheFirst() {
        SimulatedRollout fleet = start("1,region=us,region=eu");
        assertThat(fleet.forecast())
                .anyMatch(line -> line.contains("step 3: region=eu, with earlier steps 6 of 12 nodes"));

        fleet.run(5);
        assertThat(regions(fleet)).containsExactly("us");
        fleet.run(STEP_SECONDS);
        join(fleet, "us-new");
        join(fleet, "eu-new");
        fleet.run(3);
        assertThat(regions(fleet)).containsExactly("us", "us", "us", "us");
        fleet.run(STEP_SECONDS + 15);
        assertThat(regions(fleet)).hasSize(8).doesNotContain("ap");
        fleet.run(STEP_SECONDS);

        assertThat(fleet.summary()).startsWith("promoted, step 3 of 3 (region=eu)");
        assertThat(fleet.rollout().summaryWithoutLabel()).endsWith("(a label)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"region=ue", "1,region=ue"})
    void shouldPauseAtALabelThatNoNodeHas(String steps) {
        SimulatedRollout fleet = start(steps);
        assertThat(fleet.forecast()).anyMatch(line -> line.contains("no node with region=ue"));

        fleet.run(600);

        assertThat(fleet.summary()).startsWith("paused").contains("no node with region=ue");
    }

    @Test
    void shouldPauseIfTheReadersOfARegionCannotTryIt() {

        SimulatedRollout fleet = start("region=eu,region=us");
        List.of("us-1", "us-2").forEach(node -> fleet.uses.put(fleet.idOf(node), KeyUse.NONE));
        fleet.run(5);
        fleet.silent.add(fleet.idOf("us-0"));

        fleet.run(600);

        assertThat(fleet.summary()).startsWith("paused, step 2").contains("no node with region=us");
    }

    @Test
    void shouldNameAllHoldersThatAreCutOff() {
        SimulatedRollout fleet = start("region=eu");
        fleet.run(5);
        fleet.silent.addAll(fleet.holders());
        fleet.run(4);
        fleet.stop(fleet.idOf("eu-0"), MemberState.DEAD);
        fleet.run(fleet.secondsToNoticeDeathOf(fleet.idOf("eu-0")));

        List<String> names = Stream.of("eu-0", "eu-1", "eu-2")
                .map(name -> fleet.idOf(name).name())
                .sorted()
                .toList();
        assertThat(fleet.summary())
                .startsWith("aborted")
                .endsWith("still have the candidates: " + String.join(", ", names));
    }

    @Test
    void shouldKeepLabelsOutOfTheRecordAndForgetThemWithIt() {
        Client client = Client.foundedWithRules(Rules.LABEL_STEPS);
        RolloutPlan plan = plan("3,10%,region=eu,+zone=a=b");
        for (int i = 0; i <= Rollouts.ENDED_MAX; i++) {
            client.send(new Command.StartRollout(plan, List.of(new Operation.Put("app", "a", "1")), false));
            client.send(Command.ControlRollout.byHand(
                    Rollouts.open(client.machine.state()).get(0).id(), RolloutAction.ABORT));
        }
        State state = client.machine.state();

        assertThat(Rollouts.ended(state)).map(RolloutRecord::plan).containsOnly(plan);
        assertThat(state.namespace(SystemNamespaces.ENDED_ROLLOUTS).toMap().values())
                .allMatch(text -> text.contains("1:3\n3:10%\n2:+4\n2:+5\n"));
        assertThat(state.namespace(SystemNamespaces.ROLLOUT_LABELS).toMap().values())
                .hasSize(Rollouts.ENDED_MAX)
                .containsOnly("2\n9:region=eu\n9:+zone=a=b\n");
    }

    @Test
    void shouldNeedNewerRulesOnlyForLabels() {
        assertThat(new Command.StartRollout(plan("1,region=eu"), List.of(), false).rules())
                .isEqualTo(5);
        assertThat(new Command.StartRollout(plan("1,50%"), List.of(), false).rules())
                .isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"region=eu,50%", "region=eu,region=eu", "=eu"})
    void shouldRefuse(String steps) {
        assertThatThrownBy(() -> plan(steps))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("label");
    }

    private static RolloutPlan plan(String steps) {
        return new RolloutPlan(
                Audience.nodes(),
                Stream.of(steps.split(",", -1)).map(Step::parse).toList(),
                Duration.ofSeconds(SimulatedRollout.OBSERVED_SECONDS));
    }

    private SimulatedRollout start(String steps) {
        SimulatedRollout fleet = new SimulatedRollout(plan(steps));
        // One test needs us-0 to stay silent, and a client that does is dead.
        fleet.isClient = name -> instances.isClient(name) && !name.startsWith("voter-") && !name.equals("us-0");
        fleet.populate(3, 0);
        List.of("eu", "us", "ap").forEach(region -> IntStream.range(0, 3).forEach(i -> join(fleet, region + "-" + i)));
        return fleet;
    }

    private static void join(SimulatedRollout fleet, String name) {
        fleet.join(name, Map.of("region", name.substring(0, 2)));
    }

    private static List<String> regions(SimulatedRollout fleet) {
        return fleet.holders().stream()
                .map(node -> fleet.nameOf(node).substring(0, 2))
                .toList();
    }
}
