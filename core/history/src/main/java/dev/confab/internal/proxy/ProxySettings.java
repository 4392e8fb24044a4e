package dev.confab.internal.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The proxies that environment variables and system properties name. The SDK's own reader logs a malformed URL with its password, and knows
 * no domains in {@code NO_PROXY}. Thread-safe.
 */
public final class ProxySettings {

    private static final Pattern PROXY_URL = Pattern.compile(
            "(?i)(https?://|(?!.*://))((?<user>[^:]*)(:(?<password>.*))?@)?(?<host>[\\w.-]+|\\[[\\da-f:.]+])(:(?<port>\\d{1,5}))?(/[^@]*)?");
    private static final int PORT_MAX = 65_535;

    private final List<Choice> choices = new ArrayList<>();

    /** A route, for the servers that are in its scope and are not excluded. */
    private record Choice(Scope scope, Route route, NoProxy excluded) {}

    private enum Scope {
        /** In place of the default route, for both schemes. */
        ALL,
        HTTP,
        HTTPS
    }

    public ProxySettings(Map<String, String> environment, Properties properties) {
        String nonProxyHosts = properties.getProperty("http.nonProxyHosts", "");
        NoProxy byProperty = NoProxy.ofProperty(nonProxyHosts);
        ofProperties(properties, "http", 80).ifPresent(route -> choices.add(new Choice(Scope.ALL, route, byProperty)));
        ofProperties(properties, "https", 443)
                .ifPresent(route -> choices.add(new Choice(Scope.HTTPS, route, byProperty)));

        NoProxy byVariable =
                NoProxy.ofVariable(variable(environment, "NO_PROXY").orElse("") + "," + nonProxyHosts);
        Map<String, Route> byUrl = new HashMap<>(); // so that a proxy in both variables is tried once
        variable(environment, "HTTP_PROXY").ifPresent(url -> {
            Route route = ofUrl("HTTP_PROXY", url);
            byUrl.put(url, route);
            boolean isUsedBySdk = route instanceof Route.Proxied && url.contains("://") && !hasHttpProperty(properties);
            choices.add(new Choice(isUsedBySdk ? Scope.ALL : Scope.HTTP, route, byVariable));
        });
        variable(environment, "HTTPS_PROXY")
                .map(url -> byUrl.getOrDefault(url, ofUrl("HTTPS_PROXY", url)))
                .ifPresent(route -> choices.add(new Choice(Scope.HTTPS, route, byVariable)));
    }

    public static ProxySettings ofProcess() {
        return new ProxySettings(System.getenv(), System.getProperties());
    }

    public boolean isEmpty() {
        return choices.isEmpty();
    }

    /**
     * Returns the routes to try, in order. The first is the one that the SDK takes, which ignores {@code HTTPS_PROXY}: a bucket that is
     * reachable without that proxy may refuse requests that come through it.
     */
    public List<Route> routesTo(URI uri) {
        Route first = routes(Scope.ALL, uri).findFirst().orElseGet(Route.Default::new);
        Scope scheme = uri.getScheme().equalsIgnoreCase("https") ? Scope.HTTPS : Scope.HTTP;
        return Stream.concat(Stream.of(first), routes(scheme, uri)).distinct().toList();
    }

    /** Returns the one route that the URL's scheme asks for, as curl and Java choose it. Properties come before variables. */
    public Route routeTo(URI uri) {
        Stream<Route> routes = uri.getScheme().equalsIgnoreCase("https")
                ? routes(Scope.HTTPS, uri)
                : Stream.concat(routes(Scope.ALL, uri), routes(Scope.HTTP, uri));
        return routes.findFirst().orElseGet(Route.Default::new);
    }

    private Stream<Route> routes(Scope scope, URI uri) {
        return choices.stream()
                .filter(choice -> choice.scope == scope && !choice.excluded.matches(uri))
                .map(Choice::route);
    }

    private static boolean hasHttpProperty(Properties properties) {
        return Stream.of("proxyHost", "proxyPort", "proxyUser", "proxyPassword", "nonProxyHosts")
                .anyMatch(name -> !properties.getProperty("http." + name, "").isEmpty());
    }

    private static Optional<String> variable(Map<String, String> environment, String name) {
        return Stream.of(name.toLowerCase(Locale.ROOT), name)
                .map(spelling -> environment.getOrDefault(spelling, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    private static Optional<Route> ofProperties(Properties properties, String scheme, int defaultPort) {
        String host = properties.getProperty(scheme + ".proxyHost", "").strip();
        String port = properties.getProperty(scheme + ".proxyPort", "").strip();
        String user = properties.getProperty(scheme + ".proxyUser");
        String password = properties.getProperty(scheme + ".proxyPassword", "");
        return host.isEmpty()
                ? Optional.empty()
                : Optional.of(new Route.Proxied(
                        host,
                        isPort(port) ? Integer.parseInt(port) : defaultPort,
                        user == null ? null : new ProxyLogin(user, password)));
    }

    private static Route ofUrl(String variable, String text) {
        Matcher url = PROXY_URL.matcher(text);
        String port = url.matches() ? Objects.requireNonNullElse(url.group("port"), "80") : "";
        if (!isPort(port)) {
            return new Route.Invalid(variable);
        }
        String user = url.group("user");
        String password = Objects.requireNonNullElse(url.group("password"), "");
        ProxyLogin login = user == null ? null : new ProxyLogin(decoded(user), decoded(password));
        return new Route.Proxied(url.group("host"), Integer.parseInt(port), login);
    }

    private static boolean isPort(String text) {
        return text.matches("\\d{1,5}") && Integer.parseInt(text) <= PORT_MAX;
    }

    /** A plus, and a percent sign that begins no escape, stand for themselves. */
    private static String decoded(String text) {
        return URLDecoder.decode(text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
    }
}
