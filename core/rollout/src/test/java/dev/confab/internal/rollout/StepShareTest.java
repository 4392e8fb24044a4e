package dev.confab.internal.rollout;

import static dev.confab.internal.rollout.SimulatedRollout.READS_BOTH;
import static dev.confab.internal.rollout.SimulatedRollout.reads;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.PeerId;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A step is a share of the instances that the change can reach. The three voters have nothing to do with it. */
final class StepShareTest {

    private SimulatedRollout fleet;

    @Test
    void shouldCountOnlyTheReaders() {
        start(Step.percent(25));
        List<PeerId> orders = pods("orders", 4, READS_BOTH);
        pods("billing", 12, SimulatedRollout.LISTENS);

        assertThat(fleet.forecast()).contains("step 1: 1 of 4 instances of orders, observed for 1m");
        fleet.run(30);

        assertThat(fleet.holders()).singleElement().isIn(orders);
    }

    @Test
    void shouldCountThoseWithTheLayerIfNoReaderIsKnown() {
        start(Step.percent(50));
        List<PeerId> orders = pods("orders", 4, KeyUse.NONE);
        fleet.withoutLayer.addAll(pods("billing", 12, KeyUse.NONE));

        assertThat(fleet.forecast()).contains("step 1: 2 of 4 instances of orders, observed for 1m");
        fleet.run(30);

        assertThat(fleet.holders()).hasSize(2).isSubsetOf(orders);
    }

    @Test
    void shouldNotChooseAmongNodesThatLackTheRollout() {
        start(Step.percent(25));
        List<PeerId> orders = pods("orders", 4, READS_BOTH);
        fleet.withoutLayer.addAll(pods("billing", 12, KeyUse.NONE));
        fleet.lagging.addAll(orders);
        fleet.run(1);
        assertThat(fleet.holders()).doesNotContainAnyElementsOf(orders);

        fleet.lagging.clear();
        fleet.run(2);

        assertThat(fleet.holders()).singleElement().isIn(orders);
    }

    @Test
    void shouldChooseNoVoterInPlaceOfFollowersThatLackTheRollout() {
        start(Step.percent(25));
        fleet.lagging.addAll(pods("orders", 4, READS_BOTH));

        fleet.run(1);

        assertThat(fleet.holders()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", ""})
    void shouldLeaveTheCandidatesToTheHolderThatStartsWithThem(String application) {
        start(Step.percent(50));
        pods(application, 1, READS_BOTH);
        fleet.run(20);

        PeerId starting = joinAsHolder(application, KeyUse.NONE);
        fleet.run(2);
        fleet.stop(starting, MemberState.DEAD);
        fleet.run(1);

        assertThat(fleet.summary()).startsWith("aborted");
    }

    @Test
    void shouldSpareAnInstanceWhileOnlyANewVersionIsKnownToRead() {
        start(Step.percent(50));
        List<PeerId> orders = pods("orders", 2, KeyUse.NONE);
        fleet.run(5);
        PeerId spare = spareOf(orders);
        joinAsHolder("orders", READS_BOTH);
        fleet.run(3);

        fleet.stop(spare, MemberState.LEFT);
        fleet.run(2);

        assertThat(fleet.holders()).hasSize(1);
    }

    @Test
    void shouldSwapAHolderForTheLastInstanceIfThatReadsMore() {
        start(Step.percent(50));
        List<PeerId> orders = pods("orders", 2, reads(0b01));
        fleet.run(5);
        PeerId spare = spareOf(orders);

        fleet.uses.put(spare, READS_BOTH);
        fleet.run(60);
        assertThat(fleet.holders()).containsExactly(spare);
        fleet.run(100);

        assertThat(fleet.summary()).startsWith("promoted");
    }

    @Test
    void shouldKeepTheHoldersUnderANewLeaderThatHasNotReachedTheLastInstance() {
        start(Step.percent(75));
        List<PeerId> orders = pods("orders", 4, READS_BOTH);
        fleet.run(5);
        List<PeerId> holders = fleet.holders();

        fleet.silent.add(spareOf(orders));
        fleet.term++;
        fleet.run(2);

        assertThat(fleet.holders()).isEqualTo(holders);
    }

    @Test
    void shouldLeaveAnInstanceOfEachApplicationUntilTheStepForAll() {
        start(Step.nodes(9), Step.percent(100));
        pods("orders", 2, READS_BOTH);
        pods("billing", 3, READS_BOTH);
        pods("mail", 1, READS_BOTH);

        assertThat(fleet.forecast())
                .contains(
                        "step 1: 2 of 3 instances of billing, 1 of 1 instance of mail, 1 of 2 instances of orders, observed for 1m");
        fleet.run(30);
        assertThat(fleet.holders()).hasSize(4);
        fleet.run(60);

        assertThat(fleet.holders()).hasSize(7); // and one voter
    }

    @Test
    void shouldTakeAllInstancesThatTheLabelOfAStepAsksFor() {
        start(Step.label("application", "orders"));
        List<PeerId> orders = pods("orders", 2, READS_BOTH);

        fleet.run(30);

        assertThat(fleet.holders()).isEqualTo(orders);
    }

    @Test
    void shouldTakeTheCandidatesBackIfTheLastOtherInstanceLeaves() {
        start(Step.percent(50));
        List<PeerId> orders = pods("orders", 4, READS_BOTH);
        pods("billing", 20, READS_BOTH);
        fleet.run(5);
        List<PeerId> billing =
                fleet.holders().stream().filter(node -> !orders.contains(node)).toList();

        List.copyOf(fleet.nodes.keySet()).stream()
                .filter(node -> node.name().startsWith("billing") && !billing.contains(node))
                .forEach(node -> fleet.stop(node, MemberState.LEFT));
        fleet.run(1);

        assertThat(fleet.holders()).filteredOn(billing::contains).hasSize(billing.size() - 1);
    }

    @Test
    void shouldSpareTheLastInstanceWhileAHolderThatLeftMayReturn() {
        start(Step.percent(50));
        pods("orders", 2, READS_BOTH);
        fleet.run(3);

        fleet.stop(fleet.holders().get(0), MemberState.LEFT);
        fleet.run(25);
        assertThat(fleet.holders()).isEmpty();
        fleet.run(100);

        assertThat(fleet.summary()).startsWith("promoted");
    }

    @Test
    void shouldPauseIfOnlyTheLastInstanceReadsAKey() {
        start(Step.percent(50));
        fleet.uses.put(pods("orders", 2, reads(0b01)).get(0), reads(0b10));

        assertThat(fleet.forecast())
                .anyMatch(line -> line.endsWith("the last of their application on the stable values"));
        fleet.run(600);

        assertThat(fleet.summary()).startsWith("paused, step 1");
        assertThat(fleet.holders()).hasSize(1);
    }

    @Test
    void shouldTakeNodesWithoutALabelThatReadDifferentKeysForDifferentApplications() {
        start(Step.percent(50));
        fleet.uses.put(fleet.join("orders", Map.of()), reads(0b01));
        fleet.uses.put(fleet.join("billing", Map.of()), reads(0b10));

        fleet.run(70);

        assertThat(fleet.summary()).startsWith("promoted").contains("2 nodes ran");
    }

    @Test
    void shouldNameOnlyTheHoldersIfTheOtherNodesAreTooManyToName() {
        start(Step.percent(90));
        pods("orders", 2, READS_BOTH);
        pods("b".repeat(50), 1500, KeyUse.NONE);

        fleet.run(1);

        assertThat(fleet.holders()).hasSize(1);
    }

    @Test
    void shouldNotNameTheApplicationsOfClientsAboveASharedLayer() {
        start(Step.percent(50));
        fleet.use(Instances.CLIENTS);
        pods("orders", 2, READS_BOTH);
        assertThat(fleet.forecast()).contains("step 1: 1 of 2 instances of orders, observed for 1m");

        fleet.serving.layers = List.of("app/orders", "app");

        assertThat(fleet.forecast()).contains("step 1: 1 of 2 instances of another application, observed for 1m");
    }

    private void start(Step... steps) {
        fleet = new SimulatedRollout(3, 0, Audience.nodes(), steps);
        fleet.usualUse = KeyUse.NONE;
        fleet.withoutLayer.addAll(fleet.voters);
    }

    private PeerId spareOf(List<PeerId> pods) {
        return pods.stream()
                .filter(pod -> !fleet.holders().contains(pod))
                .findFirst()
                .orElseThrow();
    }

    /** Under a name that the step's share includes. */
    private PeerId joinAsHolder(String application, KeyUse use) {
        String name = IntStream.range(0, 100)
                .mapToObj(number -> "new-" + number)
                .filter(each -> fleet.rollout()
                        .progress()
                        .admission()
                        .includes(each, fleet.rollout().position(each)))
                .findFirst()
                .orElseThrow();
        PeerId pod = fleet.join(name, labels(application));
        fleet.uses.put(pod, use);
        return pod;
    }

    private static Map<String, String> labels(String application) {
        return application.isEmpty() ? Map.of() : Map.of("application", application);
    }

    private List<PeerId> pods(String application, int count, KeyUse use) {
        List<PeerId> pods = IntStream.range(0, count)
                .mapToObj(number -> fleet.join(application + "pod-" + number, labels(application)))
                .toList();
        pods.forEach(pod -> fleet.uses.put(pod, use));
        return pods;
    }
}
