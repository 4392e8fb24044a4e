package dev.confab.internal.gossip.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.gossip.transport.Tls;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.transport.NettyTransport;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.gossip.transport.TransportOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the usual tools write is read; anything else gets an error that names the file. */
@Tag("slow")
final class KeyFormatsTest {

    private static final char[] PASSWORD = "changeit".toCharArray();

    @TempDir
    static Path folder;

    private static OpenSsl openssl;

    @BeforeAll
    static void makeCertificates() {
        openssl = new OpenSsl(folder).authority("ca", "ca", -1, 100).node("node", "ca", -1, 100);
        openssl.run("ec -in node.key -out sec1.key");
    }

    @ParameterizedTest
    @CsvSource({
        "pkcs1, RSA PRIVATE KEY, genrsa -traditional -out pkcs1.key 2048",
        "p256, EC PARAMETERS, ecparam -genkey -name prime256v1 -out p256.key",
        "p384, EC PRIVATE KEY, ecparam -genkey -noout -name secp384r1 -out p384.key",
        "p521, EC PRIVATE KEY, ecparam -genkey -noout -name secp521r1 -out p521.key",
        "ed25519, PRIVATE KEY, genpkey -algorithm ed25519 -out ed25519.key",
        "pss, PRIVATE KEY, genpkey -algorithm rsa-pss -out pss.key"
    })
    void shouldConnectWithAKeyOfEachKind(String name, String label, String command) {
        Tls tls = openssl.run(command).node(name, "ca", -1, 100).tls(name, name, "ca");
        assertThat(openssl.read(name + ".key")).startsWith("-----BEGIN " + label);

        try (Transport a = start("a", tls);
                Transport b = start("b", tls)) {
            assertThat(a.send(b.advertised(), "x", new byte[0])).succeedsWithin(Duration.ofSeconds(20));
            assertThat(a.certificates().orElseThrow().problems()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sec1.key node.pem", "node.pem node.key", "node.key ca.pem node.pem"})
    void shouldReadOneFileInAnyOrder(String parts) {
        Path both = openssl.write("both.pem", openssl.read(parts.split(" ", -1)));

        assertUsable(TlsFiles.pem(both, both, openssl.path("ca.pem")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void shouldReadWhatWindowsSaves(String charset) throws IOException {
        String text = "\uFEFF" + openssl.read("sec1.key", "node.pem", "ca.pem").replace("\n", "\r\n");
        Path all = Files.writeString(openssl.path("windows.pem"), text, Charset.forName(charset));

        assertUsable(TlsFiles.pem(all, all, all));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pkcs8 -topk8", "ec -aes128"})
    void shouldSayThatAKeyIsEncrypted(String command) {
        openssl.run(command + " -in node.key -passout pass:changeit -out locked.key");

        assertThatThrownBy(() -> openssl.tls("node", "locked", "ca"))
                .hasMessageContainingAll("locked.key", "it is encrypted", "openssl pkey");
    }

    /** The peers may trust only the authority whose key the JDK presents, so a later end of another authority's key must not win. */
    @Test
    void shouldTakeTheLatestKeyOfTheAuthorityThatTheJdkWouldPresent() throws Exception {
        openssl.run("genpkey -algorithm ed25519 -out web.key")
                .authority("company", "company", -1, 900)
                .node("web", "company", -1, 800)
                .node("renewed", "ca", -1, 200);

        TlsFiles files = TlsFiles.pkcs12(store("node", "web", "renewed"), PASSWORD, store("ca", "company"), PASSWORD);

        assertThat(CertificateText.name(files.material().certificate())).isEqualTo("CN=renewed");
    }

    @Test
    void shouldRefuseAHugeFile() {
        openssl.write("huge.pem", " ".repeat(TlsFile.BYTES_MAX + 1));

        assertThatThrownBy(() -> openssl.tls("node", "node", "huge")).hasMessageContainingAll("huge.pem", "at most");
    }

    @Test
    void shouldNameTheFileOfADamagedKey() {
        byte[] good = Base64.getMimeDecoder().decode(openssl.read("sec1.key").replaceAll("-----.*-----", ""));
        Random random = new Random(27);
        for (int i = 0; i < 100; i++) {
            byte[] damaged = good.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            openssl.write(
                    "damaged.key",
                    "-----BEGIN EC PRIVATE KEY-----\n" + Base64.getEncoder().encodeToString(damaged)
                            + "\n-----END EC PRIVATE KEY-----\n");
            try {
                assertThat(openssl.tls("node", "damaged", "ca")).isNotNull();
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageContainingAll("key must be", "damaged.key");
            }
        }
    }

    private static Path store(String... names) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (String name : names) {
            Path pem = openssl.path(name + ".pem");
            KeyMaterial entry =
                    TlsFiles.pem(pem, openssl.path(name + ".key"), pem).material();
            store.setKeyEntry(name, entry.key(), PASSWORD, new Certificate[] {entry.certificate()});
        }
        Path file = openssl.path(names[0] + ".p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD);
        }
        return file;
    }

    private static void assertUsable(TlsFiles files) {
        assertThat(CertificateText.name(files.material().certificate())).isEqualTo("CN=node");
        assertThat(files.material().fault(Instant.now())).isEmpty();
        assertThat(files.material().distrust()).isEmpty();
    }

    private static Transport start(String node, Tls tls) {
        return NettyTransport.start(
                TransportOptions.builder("shop", PeerId.of(node)).tls(tls).build());
    }
}
