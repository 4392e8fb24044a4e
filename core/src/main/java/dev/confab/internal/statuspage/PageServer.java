package dev.confab.internal.statuspage;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.confab.gossip.wire.Address;
import dev.confab.internal.node.Node;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Brings requests to the {@link PageRouter} and its answers back. Thread-safe. */
final class PageServer {

    private static final Log log = Log.of(PageServer.class);
    private static final int BACKLOG = 50;
    private static final Duration REQUEST_MAX = Duration.ofSeconds(10);
    private static final int IDLE_SECONDS = 10;

    /** The page loads nothing from elsewhere, is shown in no other page, kept by no cache, and read by no page of another origin. */
    private static final Map<String, String> HEADERS = Map.of(
            "Cache-Control", "no-store",
            "Content-Security-Policy",
                    "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src data:;"
                            + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
            "Cross-Origin-Resource-Policy", "same-origin",
            "Referrer-Policy", "no-referrer",
            "X-Content-Type-Options", "nosniff");

    private final PageOptions options;
    private final HttpServer server;
    private final RequestThreads threads;
    private final ThreadPoolExecutor historyThread;

    private PageServer(PageOptions options, HttpServer server) {
        this.options = options;
        this.server = server;
        this.threads = new RequestThreads(daemons("requests"), REQUEST_MAX);
        this.historyThread = new ThreadPoolExecutor(
                0, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), daemons("history"));
    }

    private ThreadFactory daemons(String purpose) {
        return task -> {
            Thread thread = new Thread(task, "confab-status-page-" + purpose + "@" + address());
            thread.setDaemon(true);
            return thread;
        };
    }

    static PageServer bind(PageOptions options) {
        Address address = options.address();
        InetSocketAddress socket = new InetSocketAddress(address.host(), address.port());
        try {
            if (socket.isUnresolved()) {
                throw new IOException("this host is unknown here");
            }
            return new PageServer(options, HttpServer.create(socket, BACKLOG));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the status page cannot listen on " + address + ": " + e.getMessage()
                            + "; give statusPage(...) a free port on an address of this machine",
                    e);
        }
    }

    void serve(Node node, StartCheck startCheck) {
        RecentChanges changes = new RecentChanges(node.history(), historyThread, System::nanoTime);
        ReportReader reports = new ReportReader(node, startCheck, changes, Clock.systemUTC());
        PageRouter router = new PageRouter(node, startCheck, reports, options);
        server.setExecutor(threads);
        server.createContext("/", exchange -> answer(exchange, router));
        // The server's own thread is a daemon if the one that starts it is: it must not keep a process alive.
        CompletableFuture.runAsync(server::start, threads).join();
        log.info("[{}] shows its status at http://{}", node.cluster().self().id(), address());
    }

    private Address address() {
        return new Address(options.address().host(), server.getAddress().getPort());
    }

    private static void answer(HttpExchange exchange, PageRouter router) throws IOException {
        try {
            send(exchange, router.answer(request(exchange)));
        } catch (RuntimeException | Error e) {
            log.error("the status page could not answer {}; please report this", exchange.getRequestURI(), e);
            send(exchange, PageResponse.line(500, "an error in Confab; this node's log has it"));
        } finally {
            exchange.close();
        }
    }

    private static PageRequest request(HttpExchange exchange) {
        Headers headers = exchange.getRequestHeaders();
        boolean isForwarded = headers.containsKey("Forwarded") || headers.containsKey("X-Forwarded-For");
        boolean isLoopback = exchange.getRemoteAddress().getAddress().isLoopbackAddress()
                && exchange.getLocalAddress().getAddress().isLoopbackAddress();
        String accept = headers.getFirst("Accept");
        return new PageRequest(
                exchange.getRequestMethod(),
                exchange.getRequestURI().getPath(),
                exchange.getRequestURI().getRawQuery(),
                headers.getFirst("Host"),
                accept == null ? "" : accept,
                isLoopback && !isForwarded);
    }

    private static void send(HttpExchange exchange, PageResponse response) throws IOException {
        byte[] body = response.bytes();
        Headers headers = exchange.getResponseHeaders();
        HEADERS.forEach(headers::set);
        headers.set("Content-Type", response.contentType());
        if (exchange.getRequestMethod().equals("HEAD")) {
            headers.set("Content-Length", String.valueOf(body.length));
            exchange.sendResponseHeaders(response.status(), -1);
        } else {
            exchange.sendResponseHeaders(response.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    void close() {
        server.stop(0);
        threads.close();
        historyThread.shutdown(); // not interrupted: it reads files that the node has open
    }
}
