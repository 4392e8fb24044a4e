package dev.confab.openfeature;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.runtime.Connection;
import dev.confab.testing.TestCluster;
import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.ProviderState;
import dev.openfeature.sdk.exceptions.ProviderNotReadyError;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The provider's state on a node whose cluster comes and goes. */
@Tag("cluster")
final class ProviderStateTest {

    private final OpenFeatureAPI api = OpenFeatureAPI.createIsolated();
    private final Client client = api.getClient();

    @AfterEach
    void close() {
        api.shutdown();
    }

    @Test
    void shouldFollowTheConnection(@TempDir Path home) {
        try (TestCluster cluster = TestCluster.of(home, 1)) {
            Confab guest = cluster.launch("guest", options -> options.liveWithin(Duration.ofSeconds(2)));
            assertThatThrownBy(() -> api.setProviderAndWait(new ConfabProvider(guest.map("web"), Duration.ZERO)))
                    .isInstanceOf(ProviderNotReadyError.class);
            assertThat(client.getBooleanDetails("login", false).getErrorCode()).isEqualTo(ErrorCode.PROVIDER_NOT_READY);

            cluster.start(0)
                    .awaitReady(PATIENCE)
                    .map("web")
                    .put("flags.login", "true")
                    .join();
            awaitState(ProviderState.READY);
            await().atMost(PATIENCE).until(() -> client.getBooleanValue("login", false));

            cluster.stop(0);
            awaitState(ProviderState.STALE);
            assertThat(client.getBooleanValue("login", false)).isTrue();

            cluster.start(0);
            awaitState(ProviderState.READY);

            guest.close();
            awaitState(ProviderState.STALE);
            assertThat(client.getBooleanValue("login", false)).isTrue();
        }
    }

    @Test
    void shouldWaitForValuesAndReportAStaleStart(@TempDir Path home) {
        try (TestCluster cluster = TestCluster.of(home, 1)) {
            Confab guest = cluster.launch("guest", options -> options.liveWithin(Duration.ofSeconds(2)));
            api.setProvider(new ConfabProvider(guest.map("web")));
            cluster.start(0)
                    .awaitReady(PATIENCE)
                    .map("web")
                    .put("flags.login", "true")
                    .join();
            await().atMost(PATIENCE).until(() -> client.getBooleanValue("login", false));
            cluster.stop(0);
            await().atMost(PATIENCE).until(() -> guest.connection() != Connection.READY);

            api.setProviderAndWait(new ConfabProvider(guest.map("web")));

            assertThat(client.getBooleanValue("login", false)).isTrue();
            awaitState(ProviderState.STALE);
        }
    }

    private void awaitState(ProviderState state) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(client.getProviderState()).isEqualTo(state));
    }
}
