package dev.confab.internal.spring.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

import dev.confab.access.TokenIssuer;
import dev.confab.internal.framework.NodeLauncher;
import dev.confab.internal.gossip.transport.TlsAccess;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.text.Log;
import dev.confab.testing.TestAuthority;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.test.util.ReflectionTestUtils;

/** The properties {@code confab.tls.voters} and {@code confab.tokens}. */
final class SecurityPropertiesTest {

    private static final String TWO_ISSUERS = """
            confab.tls.voters: voter
            confab.tokens:
              - issuer: https://staff.example
                audience: confab
                keys: staff.json
              - issuer: https://ci.example
                audience: config
                keys: https://ci.example/keys
                name: ci
                groups-claim: realm_access.roles
                authority: ca.pem
            """;

    private final StandardEnvironment environment = new StandardEnvironment();

    SecurityPropertiesTest() {
        Map<String, Object> tls = Map.of(
                "confab.tls.certificate", TestAuthority.certificate("voter").toString(),
                "confab.tls.key", TestAuthority.key("voter").toString(),
                "confab.tls.authority", TestAuthority.authority().toString());
        environment.getPropertySources().addFirst(new MapPropertySource("tls", tls));
        ConfigurationPropertySources.attach(environment);
    }

    @Test
    void shouldReadTheVotersInEachFormOfAList() throws IOException {
        yaml("confab.tls.voters: [a.example, 'spiffe://acme/config']");
        assertThat(voters()).containsExactly("a.example", "spiffe://acme/config");
        yaml("confab.tls.voters: b.example, c.example");
        assertThat(voters()).containsExactly("b.example", "c.example");
        variables(Map.of("CONFAB_TLS_VOTERS", "d.example,e.example"));
        assertThat(voters()).containsExactly("d.example", "e.example");
        variables(Map.of("CONFAB_TLS_VOTERS_0", "f.example", "CONFAB_TLS_VOTERS_1", "g.example"));
        assertThat(voters()).containsExactly("f.example", "g.example");
    }

    @Test
    void shouldNotStartUnprotectedIfTheVotersAreEmptyOrTlsIsMissing() {
        variables(Map.of("CONFAB_TLS_VOTERS", ""));
        assertThatIllegalArgumentException()
                .isThrownBy(this::node)
                .withMessageStartingWith("confab.tls.voters is not usable");

        variables(Map.of("CONFAB_TLS_VOTERS", "voter"));
        environment.getPropertySources().remove("tls");
        assertThatIllegalArgumentException()
                .isThrownBy(this::node)
                .withMessageContaining("confab.tls.certificate or confab.tls.key-store must be set too");
    }

    @Test
    void shouldReadOneIssuer() {
        variables(Map.of(
                "CONFAB_TLS_VOTERS", "voter",
                "CONFAB_TOKENS_ISSUER", "https://staff.example",
                "CONFAB_TOKENS_AUDIENCE", "confab",
                "CONFAB_TOKENS_KEYS", "https://staff.example/keys",
                "CONFAB_TOKENS_GROUPSCLAIM", "roles"));

        assertThat(node().tokenIssuers())
                .extracting(TokenIssuer::issuer, TokenIssuer::groupsClaim)
                .containsExactly(tuple("https://staff.example", "roles"));
    }

    @Test
    void shouldReadAListOfIssuers() throws IOException {
        yaml(TWO_ISSUERS);

        assertThat(node().tokenIssuers())
                .extracting(
                        TokenIssuer::toString,
                        TokenIssuer::audience,
                        issuer -> issuer.keys().toString(),
                        TokenIssuer::groupsClaim,
                        TokenIssuer::authorities)
                .containsExactly(
                        tuple(
                                "https://staff.example",
                                "confab",
                                Path.of("staff.json").toUri().toString(),
                                "groups",
                                Optional.empty()),
                        tuple(
                                "ci (https://ci.example)",
                                "config",
                                "https://ci.example/keys",
                                "realm_access.roles",
                                Optional.of(Path.of("ca.pem"))));
    }

    @Test
    void shouldReplaceAListOfIssuersAsAWhole() throws IOException {
        yaml(TWO_ISSUERS);
        variables(Map.of(
                "CONFAB_TOKENS_0_ISSUER", "https://prod.example",
                "CONFAB_TOKENS_0_AUDIENCE", "confab",
                "CONFAB_TOKENS_0_KEYS", "prod.json"));
        assertThat(node().tokenIssuers()).map(TokenIssuer::issuer).containsExactly("https://prod.example");

        yaml("confab.tokens: []");
        assertThat(node().tokenIssuers()).isEmpty();
        assertThat(UnreadOptions.in(environment, read(), NodeMode.REAL)).isEmpty();
    }

    @Test
    void shouldNameThePropertiesOfAnIssuerThatIsUnusable() throws IOException {
        yaml(TWO_ISSUERS.replace("https://ci.example/keys", "http://ci.example/keys"));
        assertThatIllegalArgumentException()
                .isThrownBy(this::node)
                .withMessageStartingWith("confab.tokens[1] is not usable: keys must be the https://");

        yaml("confab.tokens.issuer: https://other.example");
        assertThatIllegalArgumentException().isThrownBy(this::node).withMessageContaining("was both");

        yaml("confab.tokens: []");
        assertThatIllegalArgumentException()
                .isThrownBy(this::node)
                .withMessageMatching(".*(but audience is not|an empty list; remove).*");
    }

    @Test
    void shouldReportAMisspeltPropertyOfAnIssuer() throws IOException {
        yaml(TWO_ISSUERS.replace("groups-claim", "group-claim"));

        assertThat(UnreadOptions.in(environment, read(), NodeMode.REAL))
                .containsExactly("confab.tokens[1].group-claim");
    }

    /** Takes precedence over what is there. */
    private void yaml(String text) throws IOException {
        new YamlPropertySourceLoader()
                .load(text, new ByteArrayResource(text.getBytes(StandardCharsets.UTF_8)))
                .forEach(environment.getPropertySources()::addFirst);
    }

    @Test
    void shouldTakeTheLocationFromVariablesAsTheManifestsSetThem() {
        variables(Map.of("CONFAB_LABELS_HOST", "machine-1", "CONFAB_LABELS_ZONE", "", "CONFAB_SPREAD_VOTERS", "false"));

        assertThat(node().nodeMetadata().labels()).containsEntry("host", "machine-1");
        assertThat(node().spreadsVoters()).isFalse();
    }

    private void variables(Map<String, Object> variables) {
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", variables));
    }

    private Set<String> voters() {
        return TlsAccess.TLS
                .get()
                .voters(Objects.requireNonNull(node().protection().tls()))
                .names();
    }

    private NodeOptions node() {
        return (NodeOptions)
                Objects.requireNonNull(ReflectionTestUtils.getField(properties().options(), "node"));
    }

    private Set<ConfigurationPropertyName> read() {
        BoundOptions source = BoundOptions.of(environment);
        var unused = new NodeLauncher(source, "orders", Log.of(NodeLauncher.class));
        return source.read();
    }

    private NodeLauncher properties() {
        return new NodeLauncher(BoundOptions.of(environment), "orders", Log.of(NodeLauncher.class));
    }
}
