package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.testing.LogCapture;
import dev.confab.testing.Members;
import dev.confab.testing.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator who sees a warning has something to do: where all is well, there is none. */
@Tag("slow")
final class QuietLogTest {

    @TempDir
    private Path home;

    @Test
    void shouldWarnOfNothingWhereAllIsWell() {
        // A voter warns of an fsync that outlasts its election timeout.
        try (LogCapture log = new LogCapture();
                TestCluster cluster = TestCluster.of(home, 3).steady().startAll()) {
            cluster.node(0).map("app").put("key", "value").join();
            try (Confab fourth = cluster.join("fourth", options -> options.dataDirectory(home.resolve("fourth")))) {
                Members.awaitHeard(cluster.nodes(), fourth);
                fourth.promote("fourth").join();
                await().atMost(TestCluster.PATIENCE).until(() -> fourth.status().isVoter());
            }

            assertThat(log.lines()).isEmpty();
        }
    }
}
