package dev.confab.metrics;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.RolloutControl;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import dev.confab.testing.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class RolloutAbortsTest {

    @Test
    void shouldCountAbortsBeyondThoseThatAreRemembered() {
        try (Confab confab = Confab.startInMemory()) {
            start(confab, "promoted").promote().join();
            for (int i = 0; i < Rollouts.ENDED_MAX; i++) {
                start(confab, "aborted").abort().join();
            }
            start(confab, "overwritten");
            confab.map("app").put("size", "fixed").join();

            awaitAborts(confab, Rollouts.ENDED_MAX + 1);
        }
    }

    @Test
    void shouldNotCountWhatWasAbortedBeforeANodeStarted(@TempDir Path home) {
        try (TestCluster cluster = TestCluster.of(home, 1).startAll()) {
            Confab voter = cluster.node(0);
            start(voter, "1").abort().join();
            start(voter, "2").abort().join();
            try (Confab late = cluster.join("late")) {
                start(late, "3").abort().join();

                awaitAborts(voter, 3);
                awaitAborts(late, 1);
            }
            cluster.stop(0);
            Confab restarted = cluster.start(0);
            start(restarted, "4").abort().join();

            awaitAborts(restarted, 1);
        }
    }

    private static RolloutControl start(Confab confab, String size) {
        return confab.rollout(confab.rollout()
                .put("app", "size", size)
                .to(Audience.requests())
                .steps(Step.parse("10%"))
                .paused()
                .start()
                .join());
    }

    private static void awaitAborts(Confab confab, int count) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(confab.metrics().prometheusText())
                        .contains("\nconfab_rollout_aborts_total " + count + "\n"));
    }
}
