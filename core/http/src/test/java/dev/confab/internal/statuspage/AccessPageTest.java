package dev.confab.internal.statuspage;

import static dev.confab.testing.TestAuthority.VOTER;
import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.access.Right;
import dev.confab.fixtures.FreePorts;
import dev.confab.testing.Http;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
final class AccessPageTest {

    @Test
    void shouldShowTheModeGrantsAndDenialsWithoutOfferingARollback(@TempDir Path home) throws IOException {
        int port = FreePorts.port();
        Http http = new Http(port);
        try (TestCluster cluster = TestCluster.of(home, 1)
                .tuned(options ->
                        options.tls(TestAuthority.tls(VOTER).voters(VOTER)).statusPage("127.0.0.1:" + port))
                .startAll()) {
            Confab voter = cluster.node(0);
            assertThat(http.get("/status.json")).doesNotContain("\"access\"");
            voter.access().grant("user:ci-token", "app", Right.READ).join();
            voter.access().grant("user:ci-token", "app", Right.WRITE).join();
            voter.access().enforce().join();
            Confab orders = cluster.tuned(options -> options).join("orders-1", "orders.acme.example");
            assertThat(orders.map("app").put("k", "v")).failsWithin(PATIENCE);

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(http.get("/"))
                            .contains(
                                    "enforcing grants",
                                    "grant app user:ci-token READ -> WRITE",
                                    "ENFORCING",
                                    "refused: cert:orders.acme.example needs WRITE on app")
                            .doesNotContain("undo:"));
        }
    }
}
