package dev.confab.internal.client;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.ClientOptions;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.Freshness;
import dev.confab.fixtures.FreePorts;
import dev.confab.fixtures.Programs;
import dev.confab.http.HttpApi;
import dev.confab.runtime.Connection;
import dev.confab.testing.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A client behind real reverse proxies that end TLS. Their timeouts, buffers and headers are the defaults. */
@Tag("system")
@EnabledOnOs(OS.LINUX)
final class ReverseProxiesTest {
    private final int proxyPort = FreePorts.port();
    private final int apiPort = FreePorts.port();
    private final List<Process> proxies = new ArrayList<>();

    @TempDir
    private Path home;

    @AfterEach
    void stop() {
        proxies.forEach(proxy -> proxy.destroyForcibly().onExit().join());
    }

    @Test
    void shouldFollowThroughNginxUnderAPath() throws IOException {
        Programs.assumeRuns("nginx", "-v");
        proxies.add(Nginx.start(home, fillIn("""
                server {
                  listen 127.0.0.1:PROXY_PORT ssl; ssl_certificate CERT_FILE; ssl_certificate_key KEY_FILE;
                  location /confab/ { proxy_pass http://127.0.0.1:API_PORT/; }
                }
                """)));

        assertFollowsAt("/confab");
    }

    @Test
    void shouldFollowThroughTraefik() throws IOException {
        Programs.assumeRuns("traefik", "version");
        write("routes.yml", """
                http:
                  routers: {confab: {rule: "Host(`localhost`)", service: confab, tls: {}}}
                  services: {confab: {loadBalancer: {servers: [{url: "http://127.0.0.1:API_PORT"}]}}}
                tls: {stores: {default: {defaultCertificate: {certFile: "CERT_FILE", keyFile: "KEY_FILE"}}}}
                """);
        Path file = write("traefik.yml", """
                global: {checkNewVersion: false, sendAnonymousUsage: false}
                entryPoints: {web: {address: "127.0.0.1:PROXY_PORT"}}
                providers: {file: {filename: "HOME/routes.yml"}}
                """);
        start("traefik", "--configFile=" + file);

        assertFollowsAt("");
    }

    @Test
    void shouldFollowThroughTheManualsNginxWithACertificateFromAnAuthority() throws IOException {
        Programs.assumeRuns("nginx", "-v");
        proxies.add(Nginx.startAsInTheManual(home, "127.0.0.1:" + proxyPort, List.of("127.0.0.1:" + apiPort)));

        assertIdleClientKeepsItsConnections();
    }

    @Test
    void shouldKeepItsConnectionBehindHaproxy() throws IOException {
        Programs.assumeRuns("haproxy", "-v");
        write(
                "both.pem",
                Files.readString(TestAuthority.certificate("localhost"))
                        + Files.readString(TestAuthority.key("localhost")));
        start("haproxy", "-db", "-f", write("haproxy.cfg", """
                listen confab
                  mode http
                  timeout connect 2s
                  timeout client 1m
                  timeout server 1m
                  bind 127.0.0.1:PROXY_PORT ssl crt HOME/both.pem
                  server a 127.0.0.1:API_PORT ssl verify none
                """).toString());

        assertIdleClientKeepsItsConnections();
    }

    /** Prints the handshakes; {@code -Dproxies.idle-seconds} sets for how long they are counted. */
    private void assertIdleClientKeepsItsConnections() throws IOException {
        Duration idle = Duration.ofSeconds(Long.getLong("proxies.idle-seconds", 34));
        Path token = Files.writeString(home.resolve("token"), "t".repeat(32));
        HttpApi api = HttpApi.on("127.0.0.1:" + apiPort)
                .tls(TestAuthority.certificate("localhost"), TestAuthority.key("localhost"))
                .layersToken("orders", token, "prod/orders");
        try (Confab node = Confab.start(ConfabOptions.builder().httpApi(api).build())
                        .awaitReady(PATIENCE);
                TcpRelay counter = new TcpRelay(List.of("127.0.0.1:" + proxyPort))) {
            node.map("prod/orders").put("a", "1").join();
            ClientOptions options = ClientOptions.of("https://localhost:" + counter.port(), "prod/orders")
                    .authority(TestAuthority.authority())
                    .tokenFile(token);
            try (Confab client = Confab.start(
                            ConfabOptions.builder().client(options).build())
                    .awaitReady(PATIENCE)) {
                int atStart = counter.connections();

                await().during(idle).atMost(idle.plus(PATIENCE)).until(() -> client.connection() == Connection.READY);

                System.out.println((counter.connections() - atStart) + " handshakes after the start, in " + idle);
                assertThat(counter.connections() - atStart).isLessThanOrEqualTo(2);
            }
        }
    }

    private void assertFollowsAt(String path) throws IOException {
        Path token = Files.writeString(home.resolve("token"), "t".repeat(32));
        ConfabOptions serving = ConfabOptions.builder()
                .dataDirectory(home.resolve("data"))
                .httpApi(HttpApi.on("127.0.0.1:" + apiPort).layersToken("orders", token, "prod/orders", "shared/db"))
                .build();
        ClientOptions options = ClientOptions.of("https://localhost:" + proxyPort + path, "prod/orders")
                .layers("prod/orders", "shared/db", "prod", "global")
                .authority(TestAuthority.authority())
                .tokenFile(token);
        String large = "x".repeat(200_000); // above the proxy's buffers
        try (Confab client =
                Confab.start(ConfabOptions.builder().client(options).build())) {
            try (Confab node = Confab.start(serving).awaitReady(PATIENCE)) {
                node.map("shared/db").put("a", large).join();
                await().atMost(PATIENCE).until(() -> client.connection() == Connection.READY);
                awaitValue(client, large);

                await().during(Poller.WAIT_MAX.plusSeconds(1)) // a whole wait passes
                        .atMost(PATIENCE)
                        .until(() -> client.connection() == Connection.READY);
                assertThat(client.freshness()).isInstanceOf(Freshness.Live.class);
            }
            await().atMost(PATIENCE)
                    .untilAsserted(() ->
                            assertThat(client.status().problem().orElse("")).contains("answers 502"));
            try (Confab node = Confab.start(serving).awaitReady(PATIENCE)) {
                node.map("shared/db").put("a", "back").join();
                awaitValue(client, "back");
            }
        }
    }

    private static void awaitValue(Confab client, String value) {
        await().atMost(PATIENCE)
                .until(() ->
                        client.map("shared/db").get("a").filter(value::equals).isPresent());
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(home.resolve(name), fillIn(text));
    }

    private String fillIn(String text) {
        return text.replace("PROXY_PORT", String.valueOf(proxyPort))
                .replace("API_PORT", String.valueOf(apiPort))
                .replace("HOME", home.toString())
                .replace("CERT_FILE", TestAuthority.certificate("localhost").toString())
                .replace("KEY_FILE", TestAuthority.key("localhost").toString());
    }

    private void start(String... command) throws IOException {
        proxies.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile())
                .start());
    }
}
