package dev.confab.examples.javalin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.RolloutControl;
import dev.confab.fixtures.FreePorts;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts the packaged service as the follower of a voter in this process. */
final class QuotesIT {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final HttpClient client = HttpClient.newHttpClient();
    private final List<Integer> ports = FreePorts.ports(2);
    private final String seed = "127.0.0.1:" + ports.get(0);

    @TempDir
    Path home;

    @Test
    void shouldStartWithASealedValueFollowChangesAndStopAFailingOne() throws Exception {
        TestSealKey key = TestSealKey.generate();
        try (Confab voter =
                Confab.start(ConfabOptions.builder().listen(seed).seeds(seed).build())) {
            ConfigMap values = voter.awaitReady(PATIENCE).map("prod/quotes");
            values.put("port", ports.get(1).toString()).join();
            values.put("pool.size", "3").join();
            voter.sealing("prod/secrets").to(key.publicKey()).join();
            voter.map("prod/secrets").put("carrier.password", "s3cret").join();

            Process service = start(key.writePrivate(home.resolve("secrets.key")));
            try {
                awaitQuote(service, "post: 5 EUR, logged in, 3 threads");

                values.put("pool.size", "16").join();
                values.put("flags.express", "true").join();
                awaitQuote(service, "post: 10 EUR, logged in, 16 threads");

                assertThat(rollOutUnderTraffic(voter, "nobody")).contains("server errors rose");
                awaitQuote(service, "post: 10 EUR, logged in, 16 threads");

                service.destroy();
                assertThat(service.waitFor(1, TimeUnit.MINUTES)).isTrue();
            } finally {
                service.destroyForcibly();
            }
        }
    }

    private Process start(Path key) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder service =
                new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-jar", System.getProperty("application.jar"));
        service.environment().keySet().removeIf(name -> name.startsWith("CONFAB_"));
        service.environment()
                .putAll(Map.of(
                        "CONFAB_SEEDS", seed,
                        "CONFAB_LISTEN", "127.0.0.1:0",
                        "CONFAB_NAMESPACE", "prod/quotes",
                        "CONFAB_LAYERS", "prod/quotes,prod/secrets,prod,global",
                        "CONFAB_UNSEAL_PREFIX", "prod/secrets",
                        "CONFAB_UNSEAL_KEYS", key.toString()));
        return service.redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile())
                .start();
    }

    /** Returns how the rollout has ended. */
    private String rollOutUnderTraffic(Confab voter, String carrier) throws IOException, InterruptedException {
        askQuotes(30);
        String id = voter.rollout()
                .put("prod/quotes", "carrier", carrier)
                .steps(Step.nodes(1))
                .start()
                .join();
        RolloutControl rollout = voter.rollout(id);
        await().atMost(PATIENCE).untilAsserted(() -> {
            askQuotes(5);
            assertThat(rollout.status().phase()).isEqualTo(RolloutPhase.ABORTED);
        });
        return rollout.status().note();
    }

    private void awaitQuote(Process service, String expected) {
        await().atMost(PATIENCE)
                .ignoreException(ConnectException.class)
                .failFast(() -> assertThat(service.isAlive())
                        .as("the service runs; its log is %s", Files.readString(home.resolve("log")))
                        .isTrue())
                .untilAsserted(() -> assertThat(quote()).isEqualTo(expected));
    }

    private void askQuotes(int times) throws IOException, InterruptedException {
        for (int i = 0; i < times; i++) {
            var unused = quote();
        }
    }

    private String quote() throws IOException, InterruptedException {
        URI address = URI.create("http://127.0.0.1:" + ports.get(1) + "/quote");
        return client.send(HttpRequest.newBuilder(address).timeout(PATIENCE).build(), BodyHandlers.ofString())
                .body()
                .strip();
    }
}
