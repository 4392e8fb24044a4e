package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.access.Quota;
import dev.confab.history.HistoryOptions;
import dev.confab.testing.LogCapture;
import dev.confab.testing.TestAuthority;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FullHistoryTest {

    @Test
    void shouldNameWhoHasFilledTheHistory() {
        try (Confab confab = Confab.start(ConfabOptions.builder()
                        .history(HistoryOptions.DEFAULT.bytes(1 << 20))
                        .build())
                .awaitReady(Duration.ofMinutes(1))) {
            confab.map("quiet").put("k", "1").join();
            assertThat(confab.status().problem()).isEmpty();

            for (int i = 0; i < 10; i++) {
                confab.map("greedy")
                        .as("alice")
                        .put("k", i + "x".repeat(100_000))
                        .join();
            }

            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(confab.status().problem().orElse(""))
                            .contains("the history is full", "writes in greedy", "by alice"));
        }
    }

    @Test
    void shouldNameATenantAndWarnOnceOfQuotasThatPromiseTooMuch() {
        try (LogCapture log = new LogCapture();
                Confab confab = Confab.start(ConfabOptions.builder()
                                .tls(TestAuthority.tls(TestAuthority.VOTER).voters(TestAuthority.VOTER))
                                .history(HistoryOptions.DEFAULT.bytes(1 << 20))
                                .build())
                        .awaitReady(Duration.ofMinutes(1))) {
            List.of("prod/acme", "prod/globex", "prod/initech")
                    .forEach(tenant ->
                            confab.access().quota(tenant, Quota.standard()).join());

            for (int i = 0; i < 15; i++) {
                confab.map("prod/acme/jobs/" + i).put("k", "x".repeat(100_000)).join();
            }

            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(confab.status().problem().orElse(""))
                            .containsPattern("9\\d % of it are writes in prod/acme,.*lower that tenant's quota"));
            assertThat(log.lines())
                    .filteredOn(line -> line.contains("one day of history"))
                    .hasSize(1);
        }
    }
}
