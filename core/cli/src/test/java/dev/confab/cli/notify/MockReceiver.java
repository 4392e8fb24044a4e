package dev.confab.cli.notify;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.confab.fixtures.FreePorts;
import dev.confab.internal.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** A webhook on loopback that keeps what is posted. By default its answers quote its URL. Thread-safe. */
public final class MockReceiver implements AutoCloseable {

    public static final String SECRET = "T0-B0-webhooksecret";

    /** In place of a status: it closes the connection. */
    public static final int NO_ANSWER = 0;

    /** In place of a status: it keeps the connection open, and never answers. */
    public static final int HANG = 1;

    /** All requests, also those that it has not accepted. */
    public final List<Post> posts = new CopyOnWriteArrayList<>();

    /** The statuses of the next answers; 200 after these. */
    public final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();

    /** The bodies of the next answers. */
    final Queue<String> bodies = new ConcurrentLinkedQueue<>();

    volatile String retryAfter = "1";
    volatile boolean breaksOffAfterStatus;
    volatile Predicate<String> isRefused = body -> false;

    final int port = FreePorts.port();
    private volatile HttpServer server;

    /** A request, and the status that it got. */
    public record Post(URI target, Headers headers, String body, int status) {

        public JsonObject json() {
            return JsonObject.parse(body);
        }
    }

    public MockReceiver() throws IOException {
        server = listen();
    }

    /** After {@link #close}, on the same port. */
    public void restart() throws IOException {
        server = listen();
    }

    private HttpServer listen() throws IOException {
        HttpServer started = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        started.createContext("/", this::answer);
        started.start();
        return started;
    }

    public String url() {
        return "http://127.0.0.1:" + port + "/" + SECRET + "?key=" + SECRET;
    }

    public List<JsonObject> accepted() {
        return posts.stream()
                .filter(post -> post.status() == 200)
                .map(Post::json)
                .toList();
    }

    /** That member of each accepted post. */
    public List<String> accepted(String member) {
        return accepted().stream().map(json -> json.text(member)).toList();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        int status = isRefused.test(body) ? 400 : Objects.requireNonNullElse(statuses.poll(), 200);
        posts.add(new Post(exchange.getRequestURI(), exchange.getRequestHeaders(), body, status));
        if (status == HANG) {
            return;
        }
        if (breaksOffAfterStatus) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().flush();
            throw new IOException("so that the server closes the connection");
        }
        try (exchange) {
            if (status == 429) {
                exchange.getResponseHeaders().add("Retry-After", retryAfter);
            }
            if (status != NO_ANSWER) {
                exchange.getResponseHeaders().add("Location", url() + "-moved");
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody()
                        .write(Objects.requireNonNullElse(bodies.poll(), url()).getBytes(UTF_8));
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
