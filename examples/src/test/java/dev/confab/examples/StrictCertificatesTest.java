package dev.confab.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The certificates that the manual makes with OpenSSL pass strict verification, which is the default from Python 3.13 on. */
@Tag("slow")
@DisabledOnOs(OS.WINDOWS) // the commands need sh
final class StrictCertificatesTest {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final String VERIFY = "openssl verify -x509_strict -purpose sslserver -CAfile ";

    private final Path home;

    StrictCertificatesTest(@TempDir Path home) {
        this.home = home;
    }

    @BeforeAll
    static void needOpenSsl() {
        Programs.assumeInstalled(Programs.output("openssl", "version").matches("(?s).*OpenSSL [3-9].*"), "OpenSSL 3");
    }

    @Test
    void shouldAcceptTheSelfSignedCertificateOfAnApi() throws Exception {
        assertThat(shell(openSslBlocks("docs/reference/permissions.md") + VERIFY + "api.pem api.pem"))
                .endsWith("api.pem: OK\n");
    }

    @Test
    void shouldAcceptTheSameCertificatesOnceAnEarlierAuthorityHasAKeyUsage() throws Exception {
        String earlier = """
                openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=authority -keyout authority.key -out authority.pem
                echo 'extendedKeyUsage = serverAuth, clientAuth' > uses.cnf
                openssl req -new -newkey rsa:2048 -nodes -subj /CN=orders -keyout orders.key |
                  openssl x509 -req -CA authority.pem -CAkey authority.key -extfile uses.cnf -out orders.pem
                """;
        String verify = VERIFY + "authority.pem orders.pem";

        assertThat(shell(earlier + verify + " || true")).contains("CA cert does not include key usage");
        assertThat(shell(openSslBlocks("docs/reference/runtimes.md") + verify)).endsWith(": OK\n");
    }

    private static String openSslBlocks(String page) throws IOException {
        return Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(Files.readString(ROOT.resolve(page)))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains("openssl "))
                .collect(Collectors.joining());
    }

    /** Returns what the script prints. All its commands must pass. */
    private String shell(String script) throws Exception {
        Path output = home.resolve("output");
        ProcessBuilder builder = new ProcessBuilder("sh", "-ec", script).directory(home.toFile());
        Process process = builder.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(output)).isZero();
            return Files.readString(output);
        } finally {
            process.destroyForcibly();
        }
    }
}
