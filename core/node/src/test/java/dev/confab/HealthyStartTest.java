package dev.confab;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.runtime.Connection;
import dev.confab.testing.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The leader's answer to the first sync confirms a node's view, so the node need not wait for a probe to be live. */
@Tag("slow")
final class HealthyStartTest {

    /** A later change from degraded to ready would end the waits of HTTP clients without events. */
    @Test
    void shouldNotBeDegradedAfterAStartInAHealthyCluster(@TempDir Path home) {
        // The first sync may take six election timeouts.
        try (TestCluster cluster = TestCluster.of(home, 3).steady()) {
            List.of(cluster.start(0), cluster.start(1), cluster.start(2)).forEach(HealthyStartTest::assertLiveAndReady);
            assertLiveAndReady(cluster.launch("follower"));
        }
    }

    private static void assertLiveAndReady(Confab node) {
        assertThat(node.awaitReady(PATIENCE).freshness()).isInstanceOf(Freshness.Live.class);
        Connection first = await().pollDelay(Duration.ZERO)
                .atMost(PATIENCE)
                .until(node::connection, now -> now != Connection.JOINING);
        assertThat(first).isEqualTo(Connection.READY);
    }
}
