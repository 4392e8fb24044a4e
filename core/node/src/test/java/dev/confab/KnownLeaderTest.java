package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.testing.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node without a vote says of the leader. */
final class KnownLeaderTest {

    @Test
    void shouldNotNameALeaderThatIsGone(@TempDir Path home) {
        try (TestCluster cluster = TestCluster.of(home, 1).startAll()) {
            Confab follower = cluster.join("follower");
            follower.map("app").put("key", "value").join();
            await().untilAsserted(() -> assertThat(follower.leader())
                    .contains(cluster.node(0).status().node()));

            cluster.stop(0);

            await().atMost(TestCluster.PATIENCE).until(() -> follower.leader().isEmpty());
        }
    }
}
