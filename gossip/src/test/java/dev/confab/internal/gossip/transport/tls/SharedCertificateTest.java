package dev.confab.internal.gossip.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node tells a leftover of the manual's shared certificate from an authority of that name that is in use. */
@Tag("slow")
final class SharedCertificateTest {

    private static OpenSsl openssl;

    @BeforeAll
    static void makeCertificates(@TempDir Path folder) {
        openssl = new OpenSsl(folder)
                .authority("ca", "ca", -1, 100)
                .authority("other", "other", -1, 100)
                .authority("confab", "confab", -1, 100)
                .authority("middle", "confab", -1, 100)
                .node("voter", "ca", -1, 100)
                .node("child", "confab", -1, 100)
                .node("grandchild", "middle", -1, 100)
                .run("req -x509 -subj /CN=confab -key other.key -out namesake.pem")
                .run("req -x509 -subj /CN=confab -key other.key -CA ca.pem -CAkey ca.key -out issued.pem");
        openssl.write("grandchild.pem", openssl.read("grandchild.pem", "middle.pem"));
    }

    @ParameterizedTest
    @CsvSource({
        "voter, ca.pem confab.pem, true",
        "child, confab.pem namesake.pem, true",
        "voter, ca.pem other.pem, false",
        "voter, ca.pem issued.pem, false",
        "confab, confab.pem, false",
        "child, ca.pem confab.pem, false",
        "grandchild, confab.pem, false"
    })
    void shouldFindOneThatDidNotIssueTheOwnCertificate(String node, String trusted, boolean isFound) {
        Path authorities = openssl.write("trusted.pem", openssl.read(trusted.split(" ", -1)));
        TlsFiles files = TlsFiles.pem(openssl.path(node + ".pem"), openssl.path(node + ".key"), authorities);

        assertThat(files.material().trustsOldSharedCertificate()).isEqualTo(isFound);
    }
}
