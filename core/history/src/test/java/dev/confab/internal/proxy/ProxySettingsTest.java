package dev.confab.internal.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Authenticator.RequestorType;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ProxySettingsTest {

    private static final String STORE = "https://s3.acme.example";
    private static final Route DEFAULT = new Route.Default();
    private static final Route A = new Route.Proxied("a", 1, null);
    private static final Route B = new Route.Proxied("b", 2, null);

    private final Properties properties = new Properties();

    @Test
    void shouldTryTheRouteOfTheSdkFirst() {
        assertThat(routes(STORE, Map.of())).containsExactly(DEFAULT);
        assertThat(routes(STORE, Map.of("HTTPS_PROXY", "http://b:2/"))).containsExactly(DEFAULT, B);
        assertThat(routes(STORE, Map.of("http_proxy", "http://a:1", "https_proxy", "b:2")))
                .containsExactly(A, B);
        assertThat(routes("http://store", Map.of("HTTP_PROXY", "a:1", "HTTPS_PROXY", "b:2")))
                .containsExactly(DEFAULT, A);

        properties.setProperty("http.nonProxyHosts", "other");
        assertThat(routes("http://store", Map.of("HTTP_PROXY", "http://a:1"))).containsExactly(DEFAULT, A);
    }

    @Test
    void shouldChooseOneRouteByTheScheme() {
        Map<String, String> both = Map.of("HTTP_PROXY", "http://a:1", "HTTPS_PROXY", "b:2", "NO_PROXY", "inner.test");
        ProxySettings byVariables = new ProxySettings(both, properties);
        properties.setProperty("https.proxyHost", "a");
        properties.setProperty("https.proxyPort", "1");

        assertThat(byVariables.routeTo(URI.create("http://config.test"))).isEqualTo(A);
        assertThat(byVariables.routeTo(URI.create("https://config.test"))).isEqualTo(B);
        assertThat(byVariables.routeTo(URI.create("https://my_config.inner.test:7602")))
                .isEqualTo(DEFAULT);
        assertThat(new ProxySettings(both, properties).routeTo(URI.create("https://config.test")))
                .isEqualTo(A);
    }

    @Test
    void shouldTryAProxyOnceIfBothVariablesNameIt() {
        assertThat(routes(STORE, Map.of("HTTP_PROXY", "http://me:word@a:1", "HTTPS_PROXY", "http://me:word@a:1")))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "s3.acme.example, 'other, ACME.example', true",
        "s3.acme.example, .acme.example, true",
        "s3.acme.example, other|*.example, true",
        "s3.acme.example, *, true",
        "s3.acme.example, acme.example:443, true",
        "s3.acme.example, acme.example:9000, false",
        "s3.acme.example, 'me.example,,[(', false",
        "192.0.2.7, 192.0.2.0/29, true",
        "192.0.2.8, 192.0.2.0/29, false",
        "[::1], ::1, true"
    })
    void shouldHonourNoProxy(String host, String noProxy, boolean isDirect) {
        assertThat(routes(
                        "https://" + host,
                        Map.of("HTTP_PROXY", "http://a:1", "HTTPS_PROXY", "b:2", "NO_PROXY", noProxy)))
                .isEqualTo(isDirect ? List.of(DEFAULT) : List.of(A, B));
    }

    @ParameterizedTest
    @ValueSource(strings = {"socks5://me:sesame@a:1", "http://me:sesame", "http://me:sesame@a:70000"})
    void shouldKeepOnlyTheNameOfAnInvalidVariable(String url) {
        assertThat(routes(STORE, Map.of("HTTPS_PROXY", url)))
                .containsExactly(DEFAULT, new Route.Invalid("HTTPS_PROXY"));
    }

    @Test
    void shouldGiveTheLoginOnlyToTheProxyAndOnlyOnce() throws IOException {
        var route = (Route.Proxied)
                routes(STORE, Map.of("HTTPS_PROXY", "http://me:a%40+@:/%@a:1")).get(1);
        URL url = URI.create(STORE).toURL();

        assertThat(ask(route, url, RequestorType.SERVER)).isNull();
        assertThat(new String(ask(route, url, RequestorType.PROXY).getPassword()))
                .isEqualTo("a@+@:/%");
        assertThat(ask(route, url, RequestorType.PROXY)).isNull();
        assertThat(route.explain(new IOException("HTTP/1.0 401 No")))
                .isEqualTo("the proxy a:1 answers 401: correct its user and password");
    }

    private static PasswordAuthentication ask(Route.Proxied route, URL url, RequestorType asker) {
        return route.login().requestPasswordAuthenticationInstance("a", null, 1, "http", "", "basic", url, asker);
    }

    private List<Route> routes(String server, Map<String, String> environment) {
        return new ProxySettings(environment, properties).routesTo(URI.create(server));
    }
}
