package dev.confab.manual;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.fixtures.FreePorts;
import dev.confab.http.HttpApi;
import dev.confab.openfeature.ConfabProvider;
import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.MutableContext;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.ProviderState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;

@Tag("slow")
final class OpenFeatureExamplesTest {

    private static final String RULES = "true if tier = beta; false";

    private static boolean evaluate(Confab confab, String userId) {
        OpenFeatureAPI api = OpenFeatureAPI.getInstance();
        api.setProviderAndWait(new ConfabProvider(confab.layered("prod", "web")));

        Client features = api.getClient();
        boolean isNew = features.getBooleanValue("new-login", false, new MutableContext(userId).add("tier", "beta"));
        api.shutdown();
        return isNew;
    }

    @Test
    void shouldEvaluateInPlainJava() {
        try (Confab confab = Confab.startInMemory()) {
            confab.map("prod/web").put("flags.new-login", RULES).join();

            assertThat(evaluate(confab, "ann")).isTrue();
        }
    }

    @Test
    void shouldEvaluateInSpring() {
        SpringApplication application = new SpringApplication(FeatureConfiguration.class);
        application.setWebApplicationType(WebApplicationType.NONE);

        try (ConfigurableApplicationContext context =
                application.run("--confab.namespace=prod/web", "--confab.in-memory=true")) {
            context.getBean(Confab.class)
                    .map("prod")
                    .put("flags.new-login", RULES)
                    .join();

            assertThat(context.getBean(Client.class)
                            .getBooleanValue("new-login", false, new MutableContext().add("tier", "beta")))
                    .isTrue();
        }
    }

    @Test
    void shouldEvaluateAndEmitEventsOnAClient(@TempDir Path home) throws IOException {
        Path token = Files.writeString(home.resolve("web.token"), "t".repeat(32));
        String address = "127.0.0.1:" + FreePorts.port();
        ConfabOptions serving = ConfabOptions.builder()
                .httpApi(HttpApi.on(address).layersToken("web", token, "prod/web"))
                .build();
        ConfabOptions reading = ConfabOptions.builder()
                .client(ClientOptions.of("http://" + address, "prod/web").tokenFile(token))
                .liveWithin(Duration.ofSeconds(2))
                .build();
        OpenFeatureAPI api = OpenFeatureAPI.createIsolated();
        Client features = api.getClient();
        List<String> changed = new CopyOnWriteArrayList<>();
        try (Confab reader = Confab.start(reading)) {
            try (Confab node = Confab.start(serving).awaitReady(PATIENCE)) {
                node.map("prod/web")
                        .put("flags.new-login", "true if id = ${testers:}; false")
                        .join();
                reader.awaitReady(PATIENCE).awaitAtLeast(node.token(), PATIENCE).join();
                api.setProviderAndWait(new ConfabProvider(reader.layered("prod", "web")));
                api.onProviderConfigurationChanged(event -> changed.addAll(event.getFlagsChanged()));
                assertThat(features.getBooleanValue("new-login", true, new MutableContext("ann")))
                        .isFalse();

                node.map("prod").put("testers", "ann").join();

                await().atMost(PATIENCE).until(() -> changed.equals(List.of("new-login")));
            }
            await().atMost(PATIENCE).until(() -> features.getProviderState() == ProviderState.STALE);
            assertThat(features.getBooleanValue("new-login", false, new MutableContext("ann")))
                    .isTrue();
        } finally {
            api.shutdown();
        }
    }
}
