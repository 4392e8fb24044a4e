package dev.confab.internal.statuspage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.Recovery;
import dev.confab.fixtures.FreePorts;
import dev.confab.testing.Http;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page of a follower that runs through a recovery. */
@Tag("system")
final class RecoveredPageTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final List<Integer> ports = FreePorts.ports(4);
    private final List<String> seeds =
            ports.subList(0, 3).stream().map(port -> "127.0.0.1:" + port).toList();
    private final Http page = new Http(ports.get(3));

    @Test
    void shouldForgetTheVotersOfTheOldEpoch(@TempDir Path home) throws IOException {
        ConfabOptions survivor = ShopNode.options(home, 0, seeds).build();
        ConfabOptions options = ConfabOptions.builder()
                .cluster("shop")
                .node("follower")
                .seeds(seeds)
                .statusPage("127.0.0.1:" + ports.get(3))
                .build();
        Process lost = ShopNode.startFrom(home, 1, seeds);
        try (Confab follower = Confab.start(options)) {
            try (Confab voter = Confab.start(survivor)) {
                voter.awaitReady(PATIENCE).map("app").put("key", "old").join();
                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(voters()).contains("orders-1", "orders-2", "orders-3"));
                lost.destroyForcibly().onExit().join();
            }

            Confab.recover(
                    survivor, Recovery.look().survey(Duration.ofSeconds(1)).force());

            try (Confab voter = Confab.start(survivor)) {
                voter.awaitReady(PATIENCE).map("app").put("key", "new").join();
                await().atMost(PATIENCE)
                        .until(() -> follower.map("app").get("key", "").equals("new"));
                await().atMost(PATIENCE)
                        .untilAsserted(
                                () -> assertThat(voters()).contains("orders-1").doesNotContain("orders-2", "orders-3"));
            }
        } finally {
            lost.destroyForcibly().onExit().join();
        }
    }

    private String voters() throws IOException {
        return page.get("/status.json").replaceFirst("(?s).*\"voters\":\\[([^]]*)].*", "$1");
    }
}
