package dev.confab.internal.api;

import static dev.confab.internal.api.ServedCluster.ADMIN;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.ConfabOptions;
import dev.confab.access.Right;
import dev.confab.gossip.transport.Tls;
import dev.confab.gossip.wire.Address;
import dev.confab.http.HttpApi;
import dev.confab.internal.frontend.ApiOptions;
import dev.confab.internal.frontend.TokenFile;
import dev.confab.internal.options.ApiProperties;
import dev.confab.testing.TestAuthority;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing here listens. */
final class ApiOptionsTest {
    private static final Path FILE = Path.of("token");

    @TempDir
    private Path home;

    @Test
    void shouldNeedATokenAndBeyondLoopbackTls() {
        HttpApi everywhere = HttpApi.on("0.0.0.0:7602").token("ci", FILE, Right.READ, "*");

        assertThatThrownBy(() -> build(HttpApi.on("127.0.0.1:7602"))).hasMessageContaining("no default token");
        assertThatThrownBy(() -> build(everywhere)).hasMessageContaining("needs HttpApi.tls");
        build(everywhere.insecure());
        build(everywhere.tls(FILE, FILE));
    }

    @Test
    void shouldNeedNoTokenFileIfItAcceptsClientTokens() {
        Tls tls = TestAuthority.tls(TestAuthority.VOTER);
        ConfabOptions.Builder options = ConfabOptions.builder().httpApi(HttpApi.on("127.0.0.1:7602"));

        assertThatThrownBy(options.tls(tls)::build).hasMessageContaining("for the tokens of confab client add");
        assertThatCode(options.tls(tls.voters(TestAuthority.VOTER))::build).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"T", "T # ci", "T\r\n", "\n \tT \n\n", "# für die Pipeline\rT\r"})
    void shouldReadATokenFileAsEditorsSaveIt(String text) throws IOException {
        String file = text.replace("T", ADMIN);

        assertThat(read(file.getBytes(UTF_8))).containsExactly(ADMIN);
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            assertThat(read(("\uFEFF" + file).getBytes(charset))).containsExactly(ADMIN);
        }
    }

    @Test
    void shouldRefuseATokenFileInAnotherEncoding() {
        assertThatThrownBy(() -> read(ADMIN.getBytes(UTF_16LE)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("line 1", "save it as UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# T", "aaaa", "\"T\"", "Bearer T", "ci=T", "T#ci"})
    void shouldRefuseAnotherFileWithoutQuotingIt(String text) {
        assertThatThrownBy(() -> read(text.replace("T", ADMIN).getBytes(UTF_8)))
                .hasMessageContaining("openssl rand")
                .message()
                .doesNotContain("aaaa");
    }

    @Test
    void shouldReadProperties() {
        Map<String, String> properties = new HashMap<>(Map.of(
                "http-api.listen",
                "127.0.0.1:7602",
                "http-api.insecure",
                "true",
                "http-api.certificate",
                "c",
                "http-api.key",
                "k",
                "http-api.clients-file",
                "clients",
                "http-api.tokens",
                "ci=token, write, prod/a, prod/b,ci=token,READ,*"));

        assertThat(options(properties))
                .isEqualTo(new ApiOptions(
                        Address.parse("127.0.0.1:7602"),
                        new ApiOptions.TlsFiles(Path.of("c"), Path.of("k")),
                        true,
                        List.of(
                                new TokenFile("ci", FILE, Right.WRITE, List.of("prod/a", "prod/b")),
                                new TokenFile("ci", FILE, Right.READ, List.of("*"))),
                        Path.of("clients"),
                        null,
                        List.of()));

        properties.put("http-api.tokens", ADMIN);
        assertThatThrownBy(() -> options(properties))
                .hasMessageContaining("NAME=FILE")
                .message()
                .doesNotContain(ADMIN);
        properties.remove("http-api.key");
        assertThatThrownBy(() -> options(properties)).hasMessageContaining("both its certificate and its key");
    }

    @Test
    void shouldGiveATokenExactlyTheLayersOfOneApplication() {
        TokenFile token =
                tokens("orders=token, layers, prod/acme/orders, shared/db,prod").get(0);

        assertThat(List.of("prod/acme/orders", "prod/acme", "prod", "global", "shared/db"))
                .containsExactlyElementsOf(token.namespaces())
                .allMatch(name -> token.allows(Right.READ, name))
                .noneMatch(name -> token.allows(Right.WRITE, name))
                .noneMatch(name -> token.allows(Right.READ, name + "/") || token.allows(Right.READ, name + "/other"));
        assertThat(List.of("shared", "*")).noneMatch(name -> token.allows(Right.READ, name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "prod/*", "prod,*", ",prod", "prod,", "prod/", ".confab/schemas/prod"})
    void shouldRefuseLayersThatAreNoNamespaces(String layers) {
        assertThatThrownBy(() -> tokens("orders=token,LAYERS," + layers)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void shouldTakeLayersAfterARightForAPrefix() {
        assertThat(tokens("ci=token,READ,layers,prod"))
                .containsExactly(new TokenFile("ci", FILE, Right.READ, List.of("layers", "prod")));
    }

    @Test
    void shouldTakeTheNameOfARightAsALayer() {
        assertThat(tokens("admin=token,LAYERS,admin,schema,shared"))
                .containsExactly(TokenFile.ofLayers("admin", FILE, "admin", List.of("schema", "shared")));
    }

    private static List<TokenFile> tokens(String text) {
        return options(Map.of("http-api.listen", "127.0.0.1:7602", "http-api.tokens", text))
                .tokens();
    }

    @Test
    void shouldKeepTheRootOfProposalsAndRefuseAMalformedOne() {
        HttpApi api = HttpApi.on("127.0.0.1:7602");
        HttpApi withLogin = api.console()
                .proposals("asked")
                .console("https://login.example", "console", "openid")
                .loginAudience("confab")
                .loginOrigins("https://auth.example");

        assertThat(ApiOptions.OF.get().apply(withLogin).console().proposals()).isEqualTo("asked");
        assertThat(ApiOptions.OF.get().apply(api.console()).console().proposals())
                .isNull();
        assertThatThrownBy(() -> api.proposals("asked")).hasMessageContaining("call console()");
        for (String root : List.of("", "*", "asked/", ".confab")) {
            assertThatThrownBy(() -> api.console().proposals(root)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    private static void build(HttpApi api) {
        ConfabOptions.builder().dataDirectory(Path.of("data")).httpApi(api).build();
    }

    private List<String> read(byte[] content) throws IOException {
        return new TokenFile("ci", Files.write(home.resolve(FILE), content), Right.READ, List.of("*")).read("the file");
    }

    private static ApiOptions options(Map<String, String> properties) {
        return ApiOptions.OF
                .get()
                .apply(ApiProperties.read(name -> Optional.ofNullable(properties.get(name)))
                        .orElseThrow());
    }
}
