package dev.confab;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.testing.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the start of a node says while the other seeds of a new cluster are missing. */
@Tag("slow")
final class FirstReleaseTest {

    private static final Duration BRIEFLY = Duration.ofMillis(100);

    @Test
    void shouldNameTheWayOutOnASeedAndNotOnAFollower(@TempDir Path home) {
        try (TestCluster cluster = TestCluster.of(home, 3)) {
            Confab seed = cluster.start(0);
            Confab follower = cluster.launch("follower");

            await().untilAsserted(() -> assertThatThrownBy(() -> seed.awaitReady(BRIEFLY))
                    .hasMessageContainingAll(
                            "it waits for: seed " + cluster.addresses().get(1),
                            "A new cluster needs all its seeds at once",
                            "run confab node on the others"));
            await().untilAsserted(() -> assertThatThrownBy(() -> follower.awaitReady(BRIEFLY))
                    .hasMessageContaining("is not in its seed list")
                    .hasMessageNotContaining("confab node"));
        }
    }
}
