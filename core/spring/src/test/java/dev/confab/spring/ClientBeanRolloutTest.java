package dev.confab.spring;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.fixtures.FreePorts;
import dev.confab.http.HttpApi;
import dev.confab.rollout.Audience;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.RolloutStatus;
import dev.confab.rollout.Step;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;

/** Applications with {@code confab.client.rollouts}. */
@Tag("slow")
final class ClientBeanRolloutTest {

    private static final String OWN = "prod/orders";
    private static final String TOKEN = "t".repeat(32);
    private static final Duration BRIEF = Duration.ofMillis(1);
    private static final Duration LONG = Duration.ofMinutes(5);

    private final String address = FreePorts.address();
    private final Path home;
    private final Confab leader;

    @ImportAutoConfiguration(LiveAutoConfiguration.class)
    static class Pool implements HealthIndicator {
        final List<Integer> sizes = new CopyOnWriteArrayList<>();

        @Value("${size}")
        void resize(int size) {
            sizes.add(size);
        }

        int size() {
            return sizes.get(sizes.size() - 1);
        }

        @Override
        public Health health() {
            return (size() > 0 ? Health.up() : Health.down()).build();
        }
    }

    ClientBeanRolloutTest(@TempDir Path home) throws IOException {
        this.home = home;
        HttpApi api = HttpApi.on(address).layersToken("orders", Files.writeString(home.resolve("token"), TOKEN), OWN);
        this.leader = Confab.start(ConfabOptions.builder().httpApi(api).build()).awaitReady(PATIENCE);
        leader.map(OWN).put("size", "1").join();
    }

    @AfterEach
    void close() {
        leader.close();
    }

    @Test
    void shouldAbortWhatABeanRejectsAndPromoteWhatItTakes() {
        try (ConfigurableApplicationContext context = start("a")) {
            assertThat(evidenceOfAbort(rollOut("many", BRIEF))).contains("does not take size");
            assertThat(end(rollOut("2", BRIEF)).phase()).isEqualTo(RolloutPhase.PROMOTED);

            assertThat(context.getBean(Pool.class).size()).isEqualTo(2);
            assertThat(context.getBean(Confab.class).status().rejectedValues()).isEmpty();
        }
    }

    @Test
    void shouldStopAtTheFirstInstanceWhoseHealthIndicatorGoesDown() {
        try (ConfigurableApplicationContext a = start("a");
                ConfigurableApplicationContext b = start("b")) {
            List<Pool> pools = List.of(checked(a), checked(b));

            assertThat(evidenceOfAbort(rollOut("0", LONG))).contains("check", "pool");

            await().atMost(PATIENCE).until(() -> pools.stream().allMatch(pool -> pool.size() == 1));
            assertThat(pools).filteredOn(pool -> pool.sizes.contains(0)).hasSize(1);
        }
    }

    @Test
    void shouldAbortARolloutOnWhoseCandidateAStartFails() {
        String id = rollOut("many", LONG);
        SpringApplication application = Application.of(Pool.class);
        application.addInitializers(context -> await().atMost(PATIENCE)
                .until(() -> "many".equals(context.getEnvironment().getProperty("size"))));

        assertThatThrownBy(() -> application.run(arguments("a")).close())
                .hasRootCauseInstanceOf(NumberFormatException.class);

        assertThat(evidenceOfAbort(id)).contains("its start failed on size");
    }

    @Test
    @Tag("system")
    void shouldNotRestartWithACandidateAfterTwoExitsOnProbation() {
        String id = rollOut("2", LONG);
        for (int run = 0; run < 2; run++) {
            try (ConfigurableApplicationContext context = start("a")) {
                await().atMost(PATIENCE).until(() -> context.getBean(Pool.class).size() == 2);
            }
        }

        try (ConfigurableApplicationContext context = start("a")) {
            assertThat(end(id).phase()).isEqualTo(RolloutPhase.ABORTED);
            assertThat(context.getBean(Pool.class).sizes).containsOnly(1);
        }
    }

    private static Pool checked(ConfigurableApplicationContext context) {
        Pool pool = context.getBean(Pool.class);
        context.getBean(Confab.class)
                .check("pool", () -> Status.UP.equals(pool.health().getStatus()));
        return pool;
    }

    private ConfigurableApplicationContext start(String name) {
        return Application.run(Pool.class, arguments(name));
    }

    private String[] arguments(String name) {
        return new String[] {
            "--spring.application.name=orders",
            "--confab.namespace=" + OWN,
            "--confab.node=" + name,
            "--confab.data-directory=" + home.resolve(name),
            "--confab.client.url=http://" + address,
            "--confab.client.token-file=" + home.resolve("token"),
            "--confab.client.rollouts=true"
        };
    }

    private String rollOut(String size, Duration observation) {
        return leader.rollout()
                .put(OWN, "size", size)
                .to(Audience.nodes().label("application", "orders"))
                .steps(Step.nodes(1))
                .observe(observation)
                .start()
                .join();
    }

    /** The note has no text of a client. */
    private String evidenceOfAbort(String id) {
        assertThat(end(id).phase()).isEqualTo(RolloutPhase.ABORTED);
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://" + address + "/v1/rollouts/" + id + "/evidence"))
                .header("Authorization", "Bearer " + TOKEN)
                .build();
        return HttpClient.newHttpClient()
                .sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join()
                .body();
    }

    private RolloutStatus end(String id) {
        return leader.rollout(id).awaitEnd(PATIENCE).join();
    }
}
