package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.fixtures.FreePorts;
import dev.confab.gossip.transport.Tls;
import dev.confab.http.HttpApi;
import dev.confab.metrics.ConfabMeterBinder;
import dev.confab.testing.TestCluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults of certificates and connections reach {@code awaitReady}, the status, the page and the metrics. */
@Tag("system")
final class NetworkProblemsTest {

    private static final char[] PASSWORD = "changeit".toCharArray();

    @TempDir
    Path home;

    @Test
    void shouldReportACertificateThatEndsSoonUntilItIsRenewed() throws Exception {
        Path store = selfSigned("ending", "-95d");
        Path renewed = selfSigned("renewed", "-1d");
        String page = FreePorts.address();
        MeterRegistry registry = new SimpleMeterRegistry();
        try (Confab node = Confab.start(ConfabOptions.builder()
                .tls(Tls.pkcs12(store, PASSWORD, store, PASSWORD))
                .statusPage(page)
                .build())) {
            new ConfabMeterBinder(node).bindTo(registry);
            node.awaitReady(TestCluster.PATIENCE);

            assertThat(problem(node)).contains("certificate CN=ending expires at");
            assertThat(read(page)).contains("expires at");
            assertThat(node.metrics().prometheusText()).contains("confab_certificate_expiring 1\n");
            assertThat(registry.get("confab.certificate.expiry")
                                    .tag("kind", "node")
                                    .gauge()
                                    .value()
                            / 86_400)
                    .isBetween(4.9, 5.1);

            Files.write(store, new byte[] {0x30});
            await().atMost(TestCluster.PATIENCE).until(() -> problem(node).contains("stays in use"));
            assertThat(node.metrics().prometheusText()).contains("confab_certificate_renewal_failing 1\n");

            Files.move(renewed, store, StandardCopyOption.ATOMIC_MOVE);
            await().atMost(TestCluster.PATIENCE).until(() -> problem(node).isEmpty());
            assertThat(node.metrics().prometheusText()).contains("confab_certificate_expiring 0\n");
        }
    }

    @Test
    void shouldReportTheCertificateOfTheApiLikeThatOfANode() throws Exception {
        exportForApi(selfSigned("ending", "-95d"));
        HttpApi api = HttpApi.on(FreePorts.address())
                .tls(home.resolve("api.pem"), home.resolve("api.key"))
                .clientsFile(Files.createFile(home.resolve("clients")));
        try (Confab node = Confab.start(ConfabOptions.builder().httpApi(api).build())) {
            node.awaitReady(TestCluster.PATIENCE);

            assertThat(problem(node)).contains("the HTTP API's certificate CN=ending expires at", "api.pem");
            assertThat(node.metrics().prometheusText())
                    .contains("confab_certificate_expiring 1\n")
                    .containsPattern("kind=\"api\"} 4[23]\\d{4}\n");

            Files.writeString(home.resolve("api.key"), "damaged");
            await().atMost(TestCluster.PATIENCE).until(() -> problem(node).contains("stays in use"));
            assertThat(node.metrics().prometheusText()).contains("confab_certificate_renewal_failing 1\n");

            exportForApi(selfSigned("renewed", "-1d"));
            await().atMost(TestCluster.PATIENCE).until(() -> problem(node).isEmpty());
            assertThat(node.metrics().prometheusText()).contains("confab_certificate_expiring 0\n");
        }
    }

    @Test
    void shouldSayOnBothEndsThatANodeCannotBeConnectedTo() {
        try (Confab seed = Confab.start(ConfabOptions.builder().node("seed").build());
                Confab hidden = Confab.start(ConfabOptions.builder()
                        .node("hidden")
                        .advertise("127.0.0.1:1")
                        .seeds(seed.status().address())
                        .build())) {
            await().atMost(TestCluster.PATIENCE).until(() -> problem(hidden).contains("connect back"));
            assertThatThrownBy(() -> hidden.awaitReady(Duration.ZERO))
                    .hasMessageContaining("no node can connect back to it at 127.0.0.1:1");

            await().atMost(Duration.ofSeconds(45))
                    .untilAsserted(() -> assertThat(problem(seed)).contains("127.0.0.1:1", "cannot connect back"));
        }
    }

    private static String problem(Confab node) {
        return node.status().problem().orElse("");
    }

    private static String read(String page) throws IOException {
        try (InputStream in = URI.create("http://" + page + "/").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Makes a certificate that is valid for 100 days from that start. */
    private Path selfSigned(String name, String start) throws IOException, InterruptedException {
        Path store = home.resolve(name + ".p12");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=" + name, "-storepass", "changeit"));
        command.addAll(List.of("-startdate", start, "-validity", "100", "-keystore", store.toString()));
        Process keytool = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("keytool.log").toFile())
                .start();
        assertThat(keytool.waitFor()).isZero();
        return store;
    }

    private void exportForApi(Path file) throws Exception {
        KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD);
        writePem("api.pem", "CERTIFICATE", store.getCertificate("mykey").getEncoded());
        writePem("api.key", "PRIVATE KEY", store.getKey("mykey", PASSWORD).getEncoded());
    }

    private void writePem(String name, String label, byte[] der) throws IOException {
        String body = Base64.getMimeEncoder().encodeToString(der);
        Files.writeString(
                home.resolve(name), "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n");
    }
}
