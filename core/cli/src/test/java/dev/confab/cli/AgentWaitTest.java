package dev.confab.cli;

import static dev.confab.cli.ShopCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.cli.ShopCluster.Ended;
import dev.confab.model.ImportMode;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What {@code --wait} says of an agent whose commands take time, or whose program is down. */
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
final class AgentWaitTest {
    @RegisterExtension
    static final ShopCluster shop = ShopCluster.ofOne();

    @Test
    @SuppressWarnings("try") // the agent only has to run
    void shouldNotReportTheRejectionThatARollbackEnds(@TempDir Path home) {
        // given a commit that has set the rejected key, and another one that stays
        shop.map("slow")
                .importValues(Map.of("a", "1", "b", "1"), ImportMode.REPLACE)
                .join();
        String good = Long.toString(shop.node().head().revision());
        Path file = home.resolve("a.yaml");
        try (RunningAgent agent =
                RunningAgent.start(shop, "slow", "--to=" + file, "--check=! grep -q bad \"$CONFAB_FILE\" && sleep 2")) {
            await().atMost(PATIENCE)
                    .until(() ->
                            shop.run("put", "slow", "a", "2", "--wait").out().contains("2 of 2 nodes"));
            assertThat(shop.run("put", "slow", "a", "bad", "--wait").err()).contains("rejects it");

            // when
            Ended rollback = shop.run("rollback", "slow", "--to", good, "--wait");

            // then
            assertThat(rollback.exitCode()).as(rollback.err()).isZero();
            assertThat(file).content().contains("a: 1");
        }
    }

    @Test
    @SuppressWarnings("try") // the agent only has to run
    void shouldReportAPendingRestartUntilTheProgramRuns(@TempDir Path home) throws IOException {
        // given
        shop.map("down").put("a", "1").join();
        Path pid = home.resolve("pid");
        String reload = "--reload=test -e " + pid + " || touch \"$CONFAB_NOT_RUNNING\"";
        try (RunningAgent agent = RunningAgent.start(shop, "down", "--to=" + home.resolve("a.yaml"), reload)) {
            await().atMost(PATIENCE).until(() -> shop.run("status").out().contains("is pending for " + home));

            // when
            Ended put = shop.run("put", "down", "b", "2", "--wait");

            // then
            assertThat(put.exitCode()).as(put.err()).isZero();
            assertThat(put.err()).contains("a.yaml", "finds no running program", "start the program");

            // when
            Files.createFile(pid);

            // then
            await().atMost(PATIENCE).until(() -> !shop.run("status").out().contains(home.toString()));
        }
    }

    @Test
    @SuppressWarnings("try") // the agent only has to run
    void shouldLetARolloutPassAProgramThatIsDownAndSaySo(@TempDir Path home) {
        // given
        shop.map("staged").put("a", "1").join();
        try (RunningAgent agent = RunningAgent.start(
                shop, "staged", "--to=" + home.resolve("a.yaml"), "--reload=touch \"$CONFAB_NOT_RUNNING\"")) {
            await().atMost(PATIENCE).until(() -> shop.run("status").out().contains("is pending for " + home));

            // when
            String id = shop.node()
                    .rollout()
                    .put("staged", "a", "2")
                    .steps(Step.nodes(1))
                    .observe(Duration.ofSeconds(1))
                    .start()
                    .join();

            // then
            await().atMost(PATIENCE)
                    .until(() -> shop.node().rollout(id).status().phase() == RolloutPhase.PROMOTED);
            assertThat(shop.node().rollout(id).status().note()).contains("not tried, needs a restart");
        }
    }
}
