package dev.confab;

import static dev.confab.testing.TestAuthority.VOTER;
import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.RolloutStatus;
import dev.confab.rollout.Step;
import dev.confab.testing.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deployments and scaling keep the cluster: no write is lost, repeated or failed, and nobody intervenes. */
final class ReplacedPodsTest {

    @TempDir
    private Path home;

    @Test
    @Tag("system")
    @Execution(CONCURRENT)
    void shouldKeepTheClusterFromOnePodToThreeAndBack() {
        try (Pods pods = new Pods(home, 1, UnaryOperator.identity())) {
            pods.deploy();
            pods.scaleUp(3);
            pods.awaitVoters(3);
            pods.deploy();
            pods.awaitVoters(3);

            pods.scaleDown(1);

            pods.assertNothingLost();
        }
    }

    @Test
    @Tag("system")
    @Execution(CONCURRENT)
    void shouldGiveTheVoteToAHolderOfCandidatesIfNoOtherPodRemains() {
        try (Pods pods = new Pods(home, 2, UnaryOperator.identity())) {
            Confab voter = pods.voters().get(0);
            String id = startRollout(voter, Duration.ofHours(1), Step.percent(100));
            await().atMost(PATIENCE).until(() -> holders(pods).size() == 1);

            pods.stop(List.of(voter)).join();

            pods.assertNothingLost();
            assertThat(holders(pods)).isEmpty();
            assertThat(pods.any().rollout(id).status().phase()).isEqualTo(RolloutPhase.RUNNING);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 10})
    @Tag("soak")
    void shouldKeepTheClusterThroughDeployments(int replicas) {
        try (Pods pods = new Pods(home, replicas, UnaryOperator.identity())) {
            for (int i = 0; i < Integer.getInteger("confab.deployments", 3); i++) {
                pods.deploy();
                pods.assertNothingLost();
            }
            if (replicas >= 3) {
                pods.awaitVoters(3);
            }
        }
    }

    @Test
    @Tag("soak")
    void shouldScaleDownAllVotersAtOnce() {
        try (Pods pods = new Pods(home, 3, UnaryOperator.identity())) {
            for (int i = 0; i < 3; i++) {
                pods.scaleUp(10);
                pods.awaitVoters(3);
                pods.scaleDown(3);
                pods.assertNothingLost();
            }
        }
    }

    @Test
    @Tag("soak")
    void shouldPromoteARolloutThroughScalingAndTheReplacementOfAllItsNodes() {
        try (Pods pods = new Pods(home, 3, UnaryOperator.identity())) {
            pods.awaitVoters(3);
            String id = startRollout(pods.any(), Duration.ofSeconds(10), Step.percent(50), Step.percent(100));
            pods.scaleUp(10);
            await().atMost(PATIENCE).until(() -> holders(pods).size() >= 4);

            List<Confab> staying = holders(pods).subList(0, 3);
            pods.stop(pods.all().stream().filter(pod -> !staying.contains(pod)).toList())
                    .join();
            pods.assertNothingLost();
            pods.deploy();

            RolloutStatus end =
                    pods.any().rollout(id).awaitEnd(PATIENCE.multipliedBy(3)).join();
            assertThat(end.phase()).as(end.toString()).isEqualTo(RolloutPhase.PROMOTED);
            pods.awaitVoters(3);
            pods.assertNothingLost();
        }
    }

    @Test
    @Tag("soak")
    void shouldPassOverASuccessorWhoseDiskFails() throws IOException {
        try (Pods pods = new Pods(home, 2, UnaryOperator.identity())) {
            Path ledger = home.resolve("pod-2").resolve("ledger");
            Files.delete(ledger);
            Files.createFile(ledger);
            pods.scaleUp(3);
            await().atMost(PATIENCE)
                    .until(() -> pods.all().stream()
                            .anyMatch(pod -> pod.status().problem().orElse("").contains("ledger")));

            assertThat(pods.stop(pods.voters())).succeedsWithin(PATIENCE.dividedBy(4));

            pods.assertNothingLost();
        }
    }

    @Test
    @Tag("soak")
    void shouldGrowToThreeVotersDuringARollout() {
        try (Pods pods = new Pods(home, 2, UnaryOperator.identity())) {
            String id = startRollout(pods.any(), Duration.ofHours(1), Step.percent(100));
            await().atMost(PATIENCE).until(() -> holders(pods).size() == 1);

            pods.scaleUp(3);

            pods.awaitVoters(3);
            await().atMost(PATIENCE).until(() -> holders(pods).size() == 1);
            assertThat(pods.any().rollout(id).status().phase()).isEqualTo(RolloutPhase.RUNNING);
        }
    }

    @Test
    @Tag("soak")
    void shouldReplacePodsThatBelieveOnlyTheCertificateOfVoters() {
        try (Pods pods = new Pods(
                home, 1, options -> options.tls(TestAuthority.tls(VOTER).voters(VOTER)))) {
            pods.deploy();
            pods.scaleUp(5);
            pods.awaitVoters(3);
            pods.scaleDown(2);
            pods.deploy();
            pods.scaleDown(1);

            pods.assertNothingLost();
        }
    }

    private static String startRollout(Confab pod, Duration observation, Step... steps) {
        return pod.rollout()
                .put("app", "pool", "20")
                .steps(steps)
                .observe(observation)
                .start()
                .join();
    }

    private static List<Confab> holders(Pods pods) {
        return pods.all().stream()
                .filter(pod -> pod.map("app").get("pool").isPresent())
                .toList();
    }
}
