package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.gossip.transport.ClusterSecret;
import dev.confab.gossip.transport.Tls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with TLS and a secret, which lets in only commands that have both. */
@Tag("slow")
final class SecureClusterTest {

    private static final String PASSWORD = "changeit";

    @TempDir
    Path home;

    @Test
    void shouldBeLetInWithTheClustersCertificateAndSecret() throws Exception {
        // given
        Path store = selfSigned(home);
        Path secret = Files.writeString(home.resolve("secret"), "0123456789abcdef0123456789abcdef\n");
        char[] password = PASSWORD.toCharArray();
        ConfabOptions options = ConfabOptions.builder()
                .tls(Tls.pkcs12(store, password, store, password))
                .secret(ClusterSecret.fromFile(secret))
                .build();
        try (Confab node = Confab.start(options).awaitReady(Duration.ofSeconds(30))) {
            Map<String, String> plain = Map.of(
                    "HOME", home.toString(), "CONFAB_SEEDS", node.status().address());
            Map<String, String> secure = new HashMap<>(plain);
            secure.put("CONFAB_TLS_KEY_STORE", store.toString());
            secure.put("CONFAB_TLS_KEY_STORE_PASSWORD", PASSWORD);
            secure.put("CONFAB_TLS_TRUST_STORE", store.toString());
            secure.put("CONFAB_TLS_TRUST_STORE_PASSWORD", PASSWORD);

            // when
            Ended put = ShopCluster.run("", false, secure, "put", "a", "b", "1", "--secret-file", secret.toString());
            // On a busy machine, the timeout can end before the first handshake does.
            Ended turnedAway = await().until(
                            () -> ShopCluster.run("", false, plain, "put", "a", "b", "2", "--timeout", "2s"),
                            ended -> ended.exitCode() != 3 || ended.err().contains("TLS"));

            // then
            assertThat(put.err()).contains("the namespace a is unknown").hasLineCount(1);
            assertThat(put.exitCode()).isZero();
            assertThat(turnedAway.exitCode()).isEqualTo(3);
            assertThat(turnedAway.err())
                    .hasLineCount(1)
                    .contains("configure TLS on both sides")
                    .doesNotContain("is not ready", "seed list");
            assertThat(node.map("a").get("b")).contains("1");
        }
    }

    static Path selfSigned(Path home) throws IOException, InterruptedException {
        Path store = home.resolve("node.p12");
        Process keytool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=node",
                        "-storepass",
                        PASSWORD,
                        "-keystore",
                        store.toString())
                .redirectErrorStream(true)
                .start();
        keytool.getInputStream().readAllBytes();
        assertThat(keytool.waitFor()).isZero();
        return store;
    }
}
