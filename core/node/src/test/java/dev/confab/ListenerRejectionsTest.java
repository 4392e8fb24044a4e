package dev.confab;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.model.ImportMode;
import dev.confab.model.Outcome;
import dev.confab.rollout.Adoption;
import dev.confab.settings.Rejection;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Listeners that throw, on a running node. */
@Tag("slow")
final class ListenerRejectionsTest {

    private static final TestSealKey KEY = TestSealKey.generate();

    private final Confab confab = Confab.start(
                    ConfabOptions.builder().unseal("vault", KEY.key()).build())
            .awaitReady(PATIENCE);
    private final ConfigMap app = confab.map("app");
    private final List<String> calls = new CopyOnWriteArrayList<>();

    record Routes(Map<String, String> routes) {}

    @AfterEach
    void close() {
        confab.close();
    }

    @Test
    void shouldWaitForASlowCallAndFailIfItThrows() {
        CompletableFuture<Void> released = new CompletableFuture<>();
        app.setting("mode", String.class, "good").onChange((before, now) -> {
            released.join();
            use(now);
        });
        app.setting("mode", String.class, "good").follow(calls::add);
        Outcome outcome = app.put("mode", "bad").join();
        await().atMost(PATIENCE).until(() -> calls.contains("bad"));

        Adoption early = confab.awaitApplied(outcome.revision(), 1, Duration.ofMillis(100))
                .join();
        released.complete(null);

        assertThat(early.applied()).isEmpty();
        assertThat(early.rejecting()).isEmpty();
        assertThat(adoption(outcome).rejecting()).hasSize(1);
    }

    @Test
    void shouldEndWhenATemporaryValueExpires() {
        app.setting("mode", String.class, "good").follow(this::use);

        app.put("mode", "bad", Duration.ofSeconds(1)).join();

        await().atMost(PATIENCE).until(() -> calls.equals(List.of("good", "bad", "good")));
        confab.awaitListeners(PATIENCE);
        assertThat(confab.status().rejectedValueCount()).isOne();
        assertThat(confab.status().rejectedValues()).isEmpty();
    }

    @Test
    void shouldRepeatTheCallForASealedValueAndNeverQuoteIt() {
        confab.sealing("vault").to(KEY.publicKey()).join();
        ConfigMap vault = confab.map("vault");
        vault.put("password", "bad-hunter2").join();

        vault.setting("password", String.class, "none").follow(this::use);
        Adoption again = adoption(vault.put("password", "bad-hunter2").join());

        assertThat(calls).containsExactly("bad-hunter2", "none", "bad-hunter2");
        assertThat(again.rejecting().toString())
                .contains("password@2", "java.lang.IllegalArgumentException")
                .doesNotContain("hunter2");
    }

    @Test
    void shouldRejectAChangeOfTheOrderAlone(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("app.yml");
        app.importFile(Files.writeString(file, "routes:\n  good: x\n  bad: y\n"), ImportMode.REPLACE)
                .join();
        app.bind("", Routes.class)
                .follow(now -> use(now.routes().keySet().iterator().next()));

        Outcome reordered = app.importFile(
                        Files.writeString(file, "routes:\n  bad: y\n  good: x\n"), ImportMode.REPLACE)
                .join()
                .outcome();

        assertThat(adoption(reordered).rejecting()).hasSize(1);
        assertThat(confab.status().rejectedValues()).map(Rejection::key).containsExactly("routes.bad", "routes.good");
    }

    private Adoption adoption(Outcome outcome) {
        return confab.awaitApplied(outcome.revision(), 1, PATIENCE).join();
    }

    private void use(String value) {
        calls.add(value);
        if (value.startsWith("bad")) {
            throw new IllegalArgumentException(value);
        }
    }
}
