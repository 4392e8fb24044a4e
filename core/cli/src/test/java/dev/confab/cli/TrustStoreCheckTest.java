package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.testing.TestAuthority;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TrustStoreCheckTest {

    @TempDir
    Path home;

    @Test
    void shouldSayNothingOfAStoreThatJavaCanUse() throws Exception {
        assertThat(TrustStoreCheck.warning(new Properties())).isEmpty();
        assertThat(warning("NONE", "")).isEmpty();
        assertThat(warning(store("PKCS12"), "secret")).isEmpty();
        assertThat(warning(store("JKS"), "")).isEmpty();
    }

    @Test
    void shouldNameAStoreThatIsMissingOrNoStoreOrLacksItsPassword() throws Exception {
        Path locked = store("PKCS12");

        assertThat(warning(home.resolve("missing.p12"), "").orElseThrow()).contains("missing.p12 cannot be used");
        assertThat(warning(TestAuthority.authority(), "").orElseThrow()).contains("--url-authority");
        assertThat(warning(locked, "").orElseThrow()).contains("it shows no certificate", "trustStorePassword");
        assertThat(warning(locked, "mistyped").orElseThrow())
                .contains("password was incorrect")
                .doesNotContain("mistyped");
    }

    private static Optional<String> warning(Object file, String password) {
        Properties system = new Properties();
        system.setProperty("javax.net.ssl.trustStore", file.toString());
        system.setProperty("javax.net.ssl.trustStorePassword", password);
        return TrustStoreCheck.warning(system);
    }

    private Path store(String type) throws Exception {
        Path file = home.resolve(type);
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        try (InputStream in = Files.newInputStream(TestAuthority.authority());
                OutputStream out = Files.newOutputStream(file)) {
            store.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
            store.store(out, "secret".toCharArray());
        }
        return file;
    }
}
