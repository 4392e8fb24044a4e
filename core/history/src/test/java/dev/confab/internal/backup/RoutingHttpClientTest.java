package dev.confab.internal.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.confab.internal.proxy.ProxySettings;
import dev.confab.internal.proxy.Route;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;

/** One server is both store and proxy, and answers with the status that the path names. */
final class RoutingHttpClientTest {

    private final List<String> tried = new ArrayList<>();
    private boolean isFirewalled;
    private HttpServer server;
    private String address;
    private RoutingHttpClient client;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(
                    Integer.parseInt(exchange.getRequestURI().getPath().substring(1)), -1);
            exchange.close();
        });
        server.start();
        address = "localhost:" + server.getAddress().getPort();
        client = new RoutingHttpClient(new ProxySettings(Map.of("HTTP_PROXY", address), new Properties()), this::open);
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void shouldLeaveOutTheProxyIfTheStoreAnswersWithoutIt() throws IOException {
        assertThat(routesTried(500)).containsExactly("direct");
        assertThat(routesTried(200)).containsExactly("direct");
        assertThat(client.note()).isEmpty();
    }

    @Test
    void shouldStayWithTheProxyUntilARequestIsRefused() throws IOException {
        isFirewalled = true;
        assertThat(routesTried(404)).containsExactly("direct", "proxy");

        isFirewalled = false;
        assertThat(routesTried(403)).containsExactly("proxy");
        assertThat(client.note()).contains("the proxy " + address);
        assertThat(routesTried(200)).containsExactly("direct");
    }

    private HttpURLConnection open(URI uri, Route route) throws IOException {
        tried.add(route instanceof Route.Default ? "direct" : "proxy");
        if (isFirewalled && route instanceof Route.Default) {
            throw new ConnectException();
        }
        return route.open(uri);
    }

    private List<String> routesTried(int status) throws IOException {
        tried.clear();
        var get =
                SdkHttpRequest.builder().method(SdkHttpMethod.GET).uri(URI.create("http://" + address + "/" + status));
        client.prepareRequest(HttpExecuteRequest.builder().request(get.build()).build())
                .call();
        return tried;
    }
}
