package dev.confab.internal.gossip.simulation;

import static dev.confab.internal.gossip.simulation.PodSimulation.STEPS_PER_SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.Seeds;
import dev.confab.gossip.wire.Address;
import dev.confab.internal.gossip.membership.FoundingTerms;
import dev.confab.internal.gossip.simulation.PodSimulation.Pod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the promise of the founding by discovery under random faults, and that every pod is in a cluster once they stop.
 * {@code -Dsimulation.seeds=N} runs more.
 */
final class DiscoverySimulationTest {

    private static final int SEEDS = 15;

    @Test
    @Tag("seeded")
    void shouldFoundOneClusterThroughRestartsPartitionsAndDeletionsIfAnswersAreCurrent() {
        Seeds.each(SEEDS, seed -> {
            PodSimulation simulation = new PodSimulation(seed);
            simulation.network.faults(0.05, 0.1, 300 * VirtualNetwork.MILLI);
            disturb(simulation, true, 1);
        });
    }

    @Test
    @Tag("seeded")
    void shouldFoundOneClusterIfAnswersAreLateStaleAndDifferent() {
        Seeds.each(SEEDS, seed -> {
            PodSimulation simulation = new PodSimulation(seed);
            simulation.network.faults(0.01, 0.1, 300 * VirtualNetwork.MILLI);
            simulation.discovery = cached(simulation, pod -> stale(simulation));
            disturb(simulation, false, 1);
        });
    }

    /** Two clusters can result; the simulation checks that no pod founds against its own answer or is bound to both. */
    @Test
    @Tag("seeded")
    void shouldBindEachPodToOneClusterIfAnswersAreCut() {
        Seeds.each(SEEDS, seed -> {
            PodSimulation simulation = new PodSimulation(seed);
            simulation.discovery = cached(
                    simulation,
                    pod -> simulation.listedAgo(0).stream()
                            .filter(address -> address.equals(pod.listedAs) || simulation.random.nextBoolean())
                            .toList());
            disturb(simulation, true, Integer.MAX_VALUE);
        });
    }

    @Test
    void shouldFoundOneClusterAmongFiftyPodsAtABoundedRate() {
        Seeds.each(1, seed -> {
            // given
            PodSimulation simulation = new PodSimulation(seed);
            for (int i = 0; i < 50; i++) {
                simulation.start(simulation.create("pod-" + (149 - i), new FoundingTerms(3, false, false)));
            }
            // when
            simulation.runUntil(15, simulation::isSettled);
            // then
            assertThat(simulation.clusters()).hasSize(1);
            assertThat(simulation.pods).allSatisfy(pod -> {
                assertThat(pod.record).asString().containsSubsequence("pod-100", "pod-101", "pod-102");
                assertThat(pod.probes).isLessThanOrEqualTo(50 * simulation.steps() / STEPS_PER_SECOND);
            });
        });
    }

    /** Pods come one by one and are replaced; whoever has just begun a founding is hit more often. */
    private static void disturb(PodSimulation simulation, boolean hasOutages, int clustersMax) {
        Random random = simulation.random;
        FoundingTerms terms = new FoundingTerms(1 + random.nextInt(3), false, false);
        int replicas = terms.founders() + random.nextInt(4);
        simulation.commitChance = random.nextBoolean() ? 0.3 : 0.01;
        if (random.nextInt(4) == 0) {
            simulation.create("follower", null);
            replicas++;
        }
        for (int i = 0; i < 60 * STEPS_PER_SECOND; i++) {
            if (simulation.pods.size() < replicas && random.nextInt(15) == 0) {
                simulation.create("pod-" + random.nextInt(1 << 30), terms);
            }
            List.copyOf(simulation.pods).forEach(pod -> disturb(simulation, pod, hasOutages));
            if (hasOutages && random.nextInt(60) == 0) {
                simulation.cut(simulation.pods.stream()
                        .filter(pod -> pod.cluster != null || random.nextInt(3) == 0)
                        .toList());
            }
            simulation.step();
            assertThat(simulation.clusters().size()).as("%s", simulation.pods).isLessThanOrEqualTo(clustersMax);
        }
        while (simulation.pods.stream().filter(pod -> pod.terms != null).count() < terms.founders()) {
            simulation.create("pod-" + random.nextInt(1 << 30), terms);
        }
        calmDown(simulation);
        assertThat(simulation.clusters().size()).isBetween(1, clustersMax);
    }

    private static void disturb(PodSimulation simulation, Pod pod, boolean hasOutages) {
        Random random = simulation.random;
        int steps = pod.record != null && pod.cluster == null ? 30 : 400;
        if (pod.process == null && random.nextInt(10) == 0) {
            simulation.start(pod);
        } else if (random.nextInt(steps) == 0) {
            simulation.delete(pod);
        } else if (hasOutages && random.nextInt(steps) == 0) {
            simulation.kill(pod);
        }
    }

    private static void calmDown(PodSimulation simulation) {
        simulation.network.faults(0, 0, 5 * VirtualNetwork.MILLI);
        simulation.cut(List.of());
        simulation.discovery = pod -> simulation.listedAgo(0);
        simulation.commitChance = 0.3;
        simulation.pods.stream().filter(pod -> pod.process == null).forEach(simulation::start);
        simulation.runUntil(40, simulation::isSettled);
    }

    /** Each DNS server is up to 15 s behind, and one lookup in ten fails. */
    private static @Nullable List<Address> stale(PodSimulation simulation) {
        return simulation.random.nextInt(10) == 0
                ? null
                : simulation.listedAgo(simulation.random.nextInt(15 * STEPS_PER_SECOND));
    }

    /** As the JVM does, for a time that differs from run to run. */
    private static Function<Pod, @Nullable List<Address>> cached(
            PodSimulation simulation, Function<Pod, @Nullable List<Address>> lookUp) {
        record Cached(@Nullable List<Address> answer, int untilStep) {}
        int steps = (5 + simulation.random.nextInt(26)) * STEPS_PER_SECOND;
        Map<Pod, Cached> cache = new HashMap<>();
        return pod -> cache.compute(
                        pod,
                        (key, known) -> known != null && simulation.steps() < known.untilStep()
                                ? known
                                : new Cached(lookUp.apply(pod), simulation.steps() + steps))
                .answer();
    }
}
