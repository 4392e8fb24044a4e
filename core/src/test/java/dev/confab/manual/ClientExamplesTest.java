package dev.confab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.fixtures.FreePorts;
import dev.confab.http.HttpApi;
import dev.confab.settings.Setting;
import dev.confab.testing.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ClientExamplesTest {

    /** Only compiled: the test has another URL and other files. */
    static ConfabOptions inProduction() {
        ConfabOptions options = ConfabOptions.builder()
                .client(ClientOptions.of("https://config.acme.example:7602", "prod/orders")
                        .tokenFile(Path.of("/run/secrets/orders.token"))
                        .authority(Path.of("/etc/confab/api.pem")))
                .dataDirectory(Path.of("/var/lib/orders"))
                .build();
        return options;
    }

    private static void read(ConfabOptions options) {
        try (Confab confab = Confab.start(options).awaitReady(Duration.ofSeconds(30))) {
            Setting<Integer> size = confab.layered("prod", "orders").setting("pool.size", Integer.class, 4);
            System.out.println("pool.size is " + size.get());
        }
    }

    @Test
    void shouldReadThroughAUrl(@TempDir Path home) throws IOException {
        Path token = Files.writeString(home.resolve("orders.token"), "t".repeat(32));
        int port = FreePorts.port();
        HttpApi api = HttpApi.on("127.0.0.1:" + port)
                .tls(TestAuthority.certificate("localhost"), TestAuthority.key("localhost"))
                .layersToken("orders", token, "prod/orders");
        try (Confab node =
                Confab.start(ConfabOptions.builder().httpApi(api).build()).awaitReady(Duration.ofSeconds(30))) {
            node.map("prod/orders").put("pool.size", "16").join();

            ConfabOptions options = ConfabOptions.builder()
                    .client(ClientOptions.of("https://localhost:" + port, "prod/orders")
                            .tokenFile(token)
                            .authority(TestAuthority.authority()))
                    .dataDirectory(home)
                    .build();

            assertThat(Printed.by(() -> read(options)).lines()).contains("pool.size is 16");
        }
    }
}
