package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.confab.access.TokenIssuer;
import dev.confab.testing.TestAuthority;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class TokenOptionsTest {

    private static final TokenIssuer STAFF = TokenIssuer.of("https://staff.example", "confab", Path.of("staff.json"));
    private static final TokenIssuer CI = TokenIssuer.of("https://ci.example", "confab", "https://ci.example/keys");

    @Test
    void shouldGiveTheNodeEachIssuer() {
        ConfabOptions options = ConfabOptions.builder()
                .tls(TestAuthority.tls("voter").voters("voter"))
                .tokens("https://staff.example", "confab", "https://staff.example/keys")
                .tokens(CI.named("ci"))
                .build();

        assertThat(options.node().tokenIssuers())
                .map(TokenIssuer::toString)
                .containsExactly("https://staff.example", "ci (https://ci.example)");
    }

    @Test
    void shouldRefuseTokensUnlessTheVotersCertificatesAreNamed() {
        ConfabOptions.Builder options = ConfabOptions.builder().tokens(STAFF);

        assertThatIllegalArgumentException()
                .isThrownBy(options::build)
                .withMessageContaining("needs tls(...) with voters(...)");
        options.tls(TestAuthority.tls("voter"));
        assertThatIllegalArgumentException()
                .isThrownBy(options::build)
                .withMessageContaining("needs tls(...) with voters(...)");
    }

    @Test
    void shouldRefuseIssuersWhoseUsersWouldMix() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ConfabOptions.builder().tokens(STAFF).tokens(CI))
                .withMessageContainingAll("both have no name", "named(\"ci\")");
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> ConfabOptions.builder().tokens(STAFF.named("a")).tokens(CI.named("a")))
                .withMessageContaining("both named a");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ConfabOptions.builder().tokens(CI).tokens(CI.named("ci")))
                .withMessageContaining("https://ci.example is given twice");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://ci.example/keys",
                "/etc/keys.json",
                "file:/keys",
                "https:keys",
                "https://a:secret@ci.example",
                "a b",
                ""
            })
    void shouldRefuseAnAddressOfKeysThatIsNotPlainHttps(String keys) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TokenIssuer.of("https://ci.example", "confab", keys))
                .withMessageStartingWith("keys must be the https:// address")
                .withMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "CI", "a:b", "a@b", "ci\n", "a23456789012345678901234567890123"})
    void shouldRefuseANameThatDoesNotFitIntoAPrincipal(String name) {
        assertThatIllegalArgumentException().isThrownBy(() -> CI.named(name)).withMessageContaining("1 to 32");
    }

    @Test
    void shouldRefuseOptionsThatCouldNeverMatchOrHaveNoEffect() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TokenIssuer.of(
                        "https://ci.example\n", "confab", CI.keys().toString()))
                .withMessageEndingWith("was \"https://ci.example\\n\"");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TokenIssuer.of(CI.issuer(), "", CI.keys().toString()))
                .withMessageStartingWith("audience must");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> STAFF.trusting(Path.of("ca.pem")))
                .withMessageContaining("staff.json");
    }
}
