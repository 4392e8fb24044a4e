package dev.confab.internal.statuspage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.fixtures.FreePorts;
import dev.confab.testing.Http;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What probes are told of a voter whose fellows were killed: a restart would bring nobody back, and values are served. */
@Tag("system")
final class LostQuorumTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path home;

    private final List<Integer> ports = FreePorts.ports(4);
    private final List<String> seeds =
            ports.subList(0, 3).stream().map(port -> "127.0.0.1:" + port).toList();
    private final Http page = new Http(ports.get(3));
    private Process others;

    @AfterEach
    void close() {
        others.destroyForcibly().onExit().join();
    }

    @Test
    void shouldLiveAndBeReadyWithoutAQuorumAlsoAfterARestart() throws IOException {
        // given
        others = ShopNode.startFrom(home, 1, seeds);
        ConfabOptions options = ShopNode.options(home, 0, seeds)
                .statusPage("127.0.0.1:" + ports.get(3))
                .build();
        try (Confab orders1 = Confab.start(options)) {
            orders1.awaitReady(PATIENCE).map("app").put("key", "value").join();

            // when
            close();

            // then
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(page.get("/"))
                            .contains(
                                    "Voter orders-2 does not answer",
                                    "Voter orders-3 does not answer",
                                    "Nobody leads, so nothing can be written"));
            assertThat(page.get("/live")).startsWith("HTTP/1.1 200");
            assertThat(page.get("/ready")).startsWith("HTTP/1.1 200");
        }

        // when
        try (Confab restarted = Confab.start(options)) {
            // then
            assertThat(page.get("/live")).startsWith("HTTP/1.1 200");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(page.get("/ready")).startsWith("HTTP/1.1 200"));
            assertThat(restarted.map("app").get("key")).contains("value");
        }
    }
}
