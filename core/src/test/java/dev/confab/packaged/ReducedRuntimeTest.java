package dev.confab.packaged;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.gossip.transport.Tls;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.transport.tls.ServerCertificate;
import dev.confab.internal.seal.Envelope;
import dev.confab.internal.token.TokenVerifier;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestIssuer;
import dev.confab.testing.TestSealKey;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a Java runtime that lacks a module or an algorithm, messages name it and files stay. */
@Tag("slow")
final class ReducedRuntimeTest {

    @Test
    void shouldNameTheModuleThatAVoterNeedsAndWorkOnceItIsAdded(@TempDir Path data) throws Exception {
        assertThat(run(NodeProgram.class, data, "--limit-modules=java.base").err())
                .contains("add the module jdk.unsupported");
        run(WithoutUnsupported.class, data, "--limit-modules=java.base,java.management");
        run(NodeProgram.class, data, "--limit-modules=java.base,jdk.unsupported");
    }

    @Test
    void shouldSetNoFileAside(@TempDir Path data) throws Exception {
        run(WithoutSha256.class, data);

        try (Stream<Path> files = Files.walk(data)) {
            assertThat(files).noneMatch(file -> file.toString().contains(".damaged"));
        }
    }

    @Test
    void shouldBlameNoKeyOrTokenForMissingCurves(@TempDir Path data) throws Exception {
        run(WithoutCurves.class, data);
    }

    private static ChildJvm.Ended run(Class<?> program, Path data, String... options) throws Exception {
        ChildJvm child = ChildJvm.sameJdk()
                .startingQuickly()
                .withOptions("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn")
                .withOptions(options);
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            child.with(Path.of(entry));
        }
        ChildJvm.Ended ended = child.run(program.getName(), data.toString());

        assertThat(ended.exitCode()).as(ended.err()).isZero();
        assertThat(ended.err()).doesNotContain("repair the disk", "check that disk");
        return ended;
    }

    private static Confab start(String data) {
        return Confab.start(ConfabOptions.builder().dataDirectory(Path.of(data)).build());
    }

    static final class WithoutUnsupported {

        private WithoutUnsupported() {}

        public static void main(String[] arguments) {
            assertThatThrownBy(Envelope::requireLibrary).hasMessageContaining("needs the module java.logging");
            try (Confab confab = start(arguments[0])) {
                await().atMost(Duration.ofSeconds(60))
                        .untilAsserted(
                                () -> assertThat(confab.status().problem().orElse(""))
                                        .contains("add the module jdk.unsupported")
                                        .doesNotContain("disk"));
            }
        }
    }

    static final class WithoutSha256 {

        private WithoutSha256() {}

        public static void main(String[] arguments) {
            NodeProgram.main(arguments);
            Security.getProvider("SUN").clear();
            Security.getProvider("SUN").put("MessageDigest.SHA", "sun.security.provider.SHA"); // for SecureRandom

            assertThatThrownBy(() -> start(arguments[0]).close()).hasMessageContaining("SHA-256");
        }
    }

    /** Removes the provider, because later JDKs have it in {@code java.base}. */
    static final class WithoutCurves {

        private WithoutCurves() {}

        public static void main(String[] arguments) throws IOException {
            Path certificate = TestAuthority.certificate("a");
            TestSealKey pair = TestSealKey.generate();
            TestIssuer issuer = new TestIssuer(Path.of(arguments[0]));
            String token = issuer.token("ann");
            try (TokenVerifier verifier = new TokenVerifier(PeerId.of("a"), List.of(issuer.options()))) {
                Security.removeProvider("SunEC");
                expectModule(() -> verifier.verify(token).join());
            }
            expectModule(() -> new TokenVerifier(PeerId.of("a"), List.of(issuer.options())).close());
            expectModule(() -> TestAuthority.tls("a"));
            expectModule(() -> new ServerCertificate(certificate, TestAuthority.key("a")).renew());
            expectModule(pair::key);
            expectModule(pair::publicKey);

            Path cut = Files.writeString(
                    Path.of(arguments[0], "cut.key"), pair.privatePem().replace("MC4C", ""), US_ASCII);
            assertThatThrownBy(() -> Tls.pem(certificate, cut, certificate)).hasMessageContaining("damaged");
        }

        private static void expectModule(ThrowingCallable use) {
            assertThatThrownBy(use)
                    .hasMessageContaining("add the module jdk.crypto.ec")
                    .hasMessageNotContainingAny("damaged", "must", "unusable", "expected");
        }
    }
}
