package dev.confab.internal.gossip.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The names of certificates that openssl makes. */
final class CertificateNamesTest {

    @TempDir
    static Path folder;

    private static OpenSsl openssl;

    @BeforeAll
    static void makeKey() {
        openssl = new OpenSsl(folder).run("genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out a.key");
    }

    /** The subject and the alternative names as openssl's configuration has them, and the name. */
    static Stream<Arguments> certificates() {
        String longest = "spiffe://a/" + "x".repeat(CertificateNames.BYTES_MAX - 11);
        return Stream.of(
                arguments("CN=c", "DNS:d.example,URI:spiffe://acme/Orders,URI:spiffe://b/c", "spiffe://acme/Orders"),
                arguments("CN=c", "IP:10.0.0.1,DNS:First.Example,DNS:second.example", "first.example"),
                arguments("CN=Config.Acme.Example", "IP:10.0.0.1", "config.acme.example"),
                arguments("CN=Acme, Inc. + <Söhne> 東京", "", "Acme, Inc. + <Söhne> 東京"),
                arguments("CN=\\#a\\\\00\\\"", "", "#a\\00\""),
                arguments("CN=orders\nO=x,CN=config", "", "orders"),
                arguments("CN=orders\nO=x\\\\\nOU=CN=config", "", "orders"),
                arguments("O=acme\nOU=a\n+CN=orders\n+UID=u", "", "orders"),
                arguments("0.CN=users\n1.CN=orders", "", "orders"),
                arguments("O=acme", "", ""),
                arguments("CN=a\\nb", "", ""),
                arguments("CN=config\u202e", "", ""),
                arguments("CN=\"config \"", "", ""),
                arguments("CN=config", "URI:" + longest, longest),
                arguments("CN=config", "URI:" + longest + "x", ""),
                arguments("CN=config", "URI:no-scheme", ""));
    }

    @ParameterizedTest
    @MethodSource("certificates")
    void shouldTakeTheUriElseTheDnsNameElseTheCommonName(String subject, String alternatives, String name)
            throws Exception {
        openssl.write(
                "a.cnf",
                "[req]\nprompt=no\nutf8=yes\nstring_mask=utf8only\ndistinguished_name=dn\nx509_extensions=more\n[dn]\n"
                        + subject + "\n[more]\nbasicConstraints=CA:false\n"
                        + (alternatives.isEmpty() ? "" : "subjectAltName=" + alternatives + "\n"));
        openssl.run("req -x509 -new -config a.cnf -key a.key -out a.pem");

        try (InputStream pem = Files.newInputStream(openssl.path("a.pem"))) {
            X509Certificate certificate =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(pem);
            assertThat(CertificateNames.of(certificate)).isEqualTo(name);
        }
    }
}
