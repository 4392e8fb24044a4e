package dev.confab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Access;
import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.access.Credential;
import dev.confab.access.Right;
import dev.confab.access.TokenIssuer;
import dev.confab.gossip.transport.Tls;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestCluster;
import dev.confab.testing.TestIssuer;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AccessExamplesTest {

    private static Tls tls(Path certificate, Path key, Path authority) {
        Tls tls = Tls.pem(certificate, key, authority).voters("config.acme.example");
        return tls;
    }

    private static void tokens(ConfabOptions.Builder options, Path jwksFile) {
        options.tokens("https://login.acme.example", "confab", "https://login.acme.example/keys");
        options.tokens(TokenIssuer.of("https://ci.acme.example", "confab", jwksFile)
                .named("ci")
                .groupsClaim("realm_access.roles"));
    }

    private static void grant(Confab confab) {
        Access access = confab.access(); // on a voter
        access.grant("group:acme-ops", "prod/acme", Right.ADMIN).join();
        access.grant("cert:orders.acme.example", "prod/acme/orders", Right.WRITE)
                .join();
        access.observe().join(); // allows everything, and counts what would be denied
        access.denials().join().forEach(System.out::println);
        access.enforce().join();
        System.out.println(access.explain("user:bob", "prod/acme/orders"));
    }

    private static void write(Confab confab, Supplier<String> accessToken) {
        Author user = confab.as(Credential.jwt(accessToken)); // a Supplier<String>, called for each write
        user.map("prod/acme/orders").put("pool.size", "20").join();
        System.out.println(user.access().principals().join()); // who the leader takes it for
    }

    /** No token is of the first issuer, so its address is never asked. */
    @Test
    void shouldGrantAndWriteWithAToken(@TempDir Path home) {
        String voter = TestAuthority.VOTER;
        TestIssuer ci = new TestIssuer(home, "https://ci.acme.example");
        ConfabOptions.Builder options = ConfabOptions.builder()
                .tls(tls(TestAuthority.certificate(voter), TestAuthority.key(voter), TestAuthority.authority()));
        tokens(options, Path.of(ci.options().keys()));

        try (Confab confab = Confab.start(
                        options.writeDeadline(TestCluster.PATIENCE).build())
                .awaitReady(TestCluster.PATIENCE)) {
            assertThat(Printed.by(() -> grant(confab)))
                    .contains("user:bob has no right of its own", "ADMIN on prod/acme for group:acme-ops");
            confab.access().grant("user@ci:deploy", "prod", Right.WRITE).join();
            assertThat(Printed.by(() -> write(confab, () -> ci.token("deploy"))))
                    .contains("[user@ci:deploy]");
        }
    }
}
