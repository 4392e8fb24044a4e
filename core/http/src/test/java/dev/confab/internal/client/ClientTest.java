package dev.confab.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.Freshness;
import dev.confab.access.Right;
import dev.confab.fixtures.FreePorts;
import dev.confab.http.HttpApi;
import dev.confab.runtime.Connection;
import dev.confab.settings.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
@Tag("slow")
final class ClientTest {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    Path home;

    @Test
    void shouldFollowItsLayersAndStartInAnOutage() throws IOException {
        Path token = Files.writeString(home.resolve("token"), "0123456789abcdef0123456789abcdef0123456789\n");
        String address = "127.0.0.1:" + FreePorts.port();
        ConfabOptions options = ConfabOptions.builder()
                .client(ClientOptions.of("http://" + address, "prod/orders").tokenFile(token))
                .dataDirectory(home)
                .build();
        HttpApi api = HttpApi.on(address).token("orders", token, Right.READ, "*");
        try (Confab node = Confab.start(ConfabOptions.builder().httpApi(api).build())
                        .awaitReady(PATIENCE);
                Confab client = Confab.start(options).awaitReady(PATIENCE)) {
            Setting<Integer> size = client.layered("prod", "orders").setting("size", Integer.class, 0);

            node.map("prod").put("size", "2").join();
            await().until(() -> size.get() == 2);
            node.map("prod/other").put("size", "3").join();
            client.awaitAtLeast(node.token(), Duration.ofSeconds(4)).join();
            node.map("prod/orders").put("size", "4").join();
            client.awaitListeners(PATIENCE);

            assertThat(size.get()).isEqualTo(4);
            assertThat(client.freshness()).isInstanceOf(Freshness.Live.class);
            assertThat(client.status().problem()).isEmpty();
            assertThat(client.metrics().prometheusText()).contains("confab_revision");
            await().until(() -> client.connection() == Connection.READY);
        }
        try (Confab client = Confab.start(options).awaitReady(PATIENCE)) {
            assertThat(client.map("prod/orders").get("size")).contains("4");
            assertThat(client.freshness()).isInstanceOf(Freshness.Disk.class);
        }
    }
}
