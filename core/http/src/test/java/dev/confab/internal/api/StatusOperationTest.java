package dev.confab.internal.api;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.fixtures.FreePorts;
import dev.confab.http.HttpApi;
import dev.confab.internal.api.message.NodeMessages.StatusView;
import dev.confab.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class StatusOperationTest {
    /** By the regular probes alone, a newcomer would hear from two of them a second. */
    private static final int FOLLOWERS = 20;

    @Test
    void shouldKnowEveryRevisionOnANodeThatHasJustJoined(@TempDir Path home) throws IOException {
        try (TestCluster cluster = TestCluster.of(home, 1).startAll()) {
            for (int i = 0; i < FOLLOWERS; i++) {
                cluster.join("follower-" + i);
            }
            int port = FreePorts.port();
            HttpApi api = ServedCluster.api(home, port);
            Confab newcomer = cluster.join("newcomer", options -> options.httpApi(api));
            await().atMost(PATIENCE).until(() -> newcomer.peers().size() == FOLLOWERS + 1);

            StatusView status = new ApiClient(port, ServedCluster.ADMIN)
                    .send("GET status?wait=5s")
                    .is("200")
                    .json()
                    .as(StatusView.class);

            assertThat(status.nodes())
                    .hasSize(FOLLOWERS + 2)
                    .allSatisfy(
                            node -> assertThat(node.revision()).as(node.node()).isPresent());
        }
    }
}
