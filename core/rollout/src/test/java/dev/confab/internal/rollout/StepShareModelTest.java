package dev.confab.internal.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.SeededTest;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.state.rollout.RolloutPlan;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/** Rollouts to several applications of different sizes, against the sentences of "Which nodes are chosen" in the reference. */
final class StepShareModelTest {

    private static final List<List<String>> PLANS = List.of(
            List.of("1", "10%", "50%"), List.of("25%", "75%", "99%"), List.of("2", "5", "40"), List.of("50%", "100%"));

    /** The leader has to see a node's start or end, and then ask. */
    private static final int CORRECTION_SECONDS_MAX = 2;

    private final List<SimulatedDeployment> applications = new ArrayList<>();
    private final Map<SimulatedDeployment, Integer> secondsWithoutSpare = new HashMap<>();
    private final List<SimulatedDeployment> withLayer = new ArrayList<>();
    private SimulatedRollout cluster;
    private Random random;

    @SeededTest(200)
    void shouldGiveEachStepItsShareOfThoseThatItReaches(long seed) {
        populate(seed);
        List<SimulatedDeployment> reached = reached();
        int all = reached.stream().mapToInt(each -> each.pods.size()).sum();
        int most = reached.stream()
                .mapToInt(each -> Math.max(1, each.pods.size() - 1))
                .sum();

        for (Step step : cluster.rollout().plan().steps()) {
            IntStream.range(0, 15).forEach(second -> tick());
            String text = step.toString();
            int asked = text.endsWith("%")
                    ? (all * Integer.parseInt(text.replace("%", "")) + 99) / 100
                    : Integer.parseInt(text);
            if (isForAll()) {
                assertThat(applications).allMatch(each -> holdersOf(each) == each.pods.size());
            } else {
                assertThat(cluster.holders()).as(cluster.summary()).hasSize(Math.min(asked, most));
                assertThat(reached.stream().mapToLong(this::holdersOf).sum()).isEqualTo(Math.min(asked, most));
                assertThat(secondsWithoutSpare.values()).containsOnly(0);
            }
            int number = cluster.rollout().progress().step();
            for (int second = 0; second < 100 && cluster.rollout().progress().step() == number; second++) {
                tick();
            }
        }
        assertThat(cluster.summary()).startsWith("promoted");
    }

    @SeededTest(200)
    void shouldKeepAnInstanceOfEachApplicationStableWhileTheyAreDeployedAndScaled(long seed) {
        populate(seed);

        for (int second = 0; second < 600 && cluster.isOpen(); second++) {
            if (random.nextInt(30) == 0) {
                SimulatedDeployment changed = any(applications);
                switch (random.nextInt(5)) {
                    case 0, 1 -> changed.deploy();
                    case 2, 3 -> changed.scale(1 + random.nextInt(8));
                    default -> cluster.restartJudges();
                }
            }
            tick();
            assertThat(secondsWithoutSpare.values())
                    .as("second %s: %s", second, cluster.summary())
                    .allMatch(seconds -> seconds <= CORRECTION_SECONDS_MAX);
        }
    }

    private void populate(long seed) {
        random = new Random(seed * 0x9e3779b97f4a7c15L);
        List<Step> steps = any(PLANS).stream().map(Step::parse).toList();
        cluster = new SimulatedRollout(new RolloutPlan(Audience.nodes(), steps, Duration.ofSeconds(30)));
        IntStream.range(0, 3)
                .forEach(i -> cluster.voters.add(cluster.join("voter-" + i, Map.of("program", "confab-node"))));
        for (int i = 2 + random.nextInt(4); i > 0; i--) {
            KeyUse use = random.nextInt(3) == 0 ? SimulatedRollout.READS_BOTH : KeyUse.NONE;
            var spec = new SimulatedPod.Spec(
                    "app" + i, use, false, random.nextInt(3) == 0, 2 + random.nextInt(15), SimulatedPod.Effect.NONE, 0);
            applications.add(new SimulatedDeployment(cluster, spec, any(List.of(1, 2, 2, 3, 4, 7, 12)), random));
            if (random.nextInt(3) == 0) {
                withLayer.add(applications.get(applications.size() - 1));
            }
        }
        cluster.findings = (node, well) -> applications.stream()
                .flatMap(application -> application.pods.stream())
                .filter(pod -> pod.id.equals(node))
                .findFirst()
                .map(SimulatedPod::finding)
                .orElse(NodeReport.Finding.without(KeyUse.NONE));
    }

    private List<SimulatedDeployment> reached() {
        List<SimulatedDeployment> readers = applications.stream()
                .filter(each -> !each.spec.use().read().isEmpty())
                .toList();
        return !readers.isEmpty() ? readers : !withLayer.isEmpty() ? withLayer : applications;
    }

    private void tick() {
        applications.stream()
                .filter(each -> !withLayer.contains(each))
                .forEach(each -> each.pods.forEach(pod -> cluster.withoutLayer.add(pod.id)));
        cluster.run(1);
        for (SimulatedDeployment application : applications) {
            application.step();
            long running =
                    application.pods.stream().filter(SimulatedPod::isRunning).count();
            boolean isBroken = cluster.isOpen() && !isForAll() && running > 1 && holdersOf(application) == running;
            secondsWithoutSpare.merge(application, isBroken ? 1 : 0, (before, now) -> now * (before + 1));
        }
    }

    private long holdersOf(SimulatedDeployment application) {
        List<PeerId> holders = cluster.holders();
        return application.pods.stream()
                .filter(pod -> pod.isRunning() && holders.contains(pod.id))
                .count();
    }

    private boolean isForAll() {
        int number = cluster.rollout().progress().step();
        return number > 0 && cluster.rollout().plan().step(number).toString().equals("100%");
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
