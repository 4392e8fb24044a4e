package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.history.HistoryOptions;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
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
}
