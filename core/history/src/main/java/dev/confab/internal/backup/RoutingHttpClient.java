package dev.confab.internal.backup;

import dev.confab.internal.proxy.ProxySettings;
import dev.confab.internal.proxy.Route;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/**
 * Sends each request of the SDK by the first route that connects, so at most once. A route stays the first choice until a request by it
 * fails or is refused. Thread-safe.
 */
final class RoutingHttpClient implements SdkHttpClient {

    private final ProxySettings proxies;
    private final Opener opener;
    private volatile @Nullable Route preferred;
    private volatile String note = "";

    /** Is called on the thread of the request. */
    interface Opener {
        HttpURLConnection open(URI uri, Route route) throws IOException;
    }

    RoutingHttpClient(ProxySettings proxies, Opener opener) {
        this.proxies = proxies;
        this.opener = opener;
    }

    /** For messages, in parentheses: the proxy of the last request, or why no route connected. Empty if no proxy was involved. */
    String note() {
        return note;
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return new Attempt(request);
    }

    @Override
    public void close() {} // the JDK owns the idle sockets

    private final class Attempt implements ExecutableHttpRequest {

        private final HttpExecuteRequest request;
        private volatile @Nullable ExecutableHttpRequest current;
        private volatile boolean isAborted;

        Attempt(HttpExecuteRequest request) {
            this.request = request;
        }

        @Override
        public HttpExecuteResponse call() throws IOException {
            Map<Route, IOException> failures = new LinkedHashMap<>();
            for (Route route : routes()) {
                ExecutableHttpRequest connected;
                try {
                    connected = connect(route);
                } catch (IOException e) {
                    failures.put(route, e);
                    continue;
                }
                return send(connected, route);
            }
            preferred = null;
            note = explain(failures);
            throw mostTelling(List.copyOf(failures.values()));
        }

        private List<Route> routes() {
            Route first = preferred;
            return proxies.routesTo(request.httpRequest().getUri()).stream()
                    .sorted(Comparator.comparing(route -> !route.equals(first)))
                    .toList();
        }

        /** Includes the tunnel and the TLS handshake. */
        private ExecutableHttpRequest connect(Route route) throws IOException {
            HttpURLConnection connection = opener.open(request.httpRequest().getUri(), route);
            ExecutableHttpRequest prepared =
                    UrlConnectionHttpClient.create(uri -> connection).prepareRequest(request);
            current = prepared;
            if (isAborted) {
                throw new IOException("the request was aborted");
            }
            connection.connect();
            return prepared;
        }

        private HttpExecuteResponse send(ExecutableHttpRequest connected, Route route) throws IOException {
            note = route instanceof Route.Proxied ? " (through " + route + ")" : "";
            boolean isServed = false;
            try {
                HttpExecuteResponse response = connected.call();
                int status = response.httpResponse().statusCode();
                isServed = response.httpResponse().isSuccessful() || status == 404 || status == 412;
                return response;
            } finally {
                preferred = isServed ? route : null;
            }
        }

        @Override
        public void abort() {
            isAborted = true;
            Optional.ofNullable(current).ifPresent(ExecutableHttpRequest::abort);
        }
    }

    private static String explain(Map<Route, IOException> failures) {
        return failures.keySet().stream().allMatch(Route.Default.class::isInstance)
                ? ""
                : failures.entrySet().stream()
                        .map(failure -> failure.getKey().explain(failure.getValue()))
                        .collect(Collectors.joining("; ", " (", ")"));
    }

    /** A route that failed in the handshake has reached the server. */
    private static IOException mostTelling(List<IOException> failures) {
        return failures.stream()
                .filter(SSLHandshakeException.class::isInstance)
                .findFirst()
                .orElse(failures.get(0));
    }
}
