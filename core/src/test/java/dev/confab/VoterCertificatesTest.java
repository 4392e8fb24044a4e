package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.testing.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes that were told which certificates may vote. */
@Tag("cluster")
@Tag("slow")
final class VoterCertificatesTest {

    @TempDir
    Path home;

    @Test
    void shouldLetAFollowerWithAnotherCertificateWrite() {
        try (TestCluster cluster = TestCluster.of(home, 3).believingOnlyVoters().startAll()) {
            Confab follower = cluster.join("orders-1", "spiffe://acme.example/orders");

            follower.map("orders").put("pool.size", "20").join();

            assertThat(follower.map("orders").get("pool.size")).contains("20");
        }
    }
}
