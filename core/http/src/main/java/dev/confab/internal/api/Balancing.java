package dev.confab.internal.api;

import dev.confab.internal.http.HttpHandler;
import dev.confab.internal.http.Request;
import dev.confab.internal.http.Response;
import dev.confab.internal.node.Node;
import dev.confab.runtime.Connection;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;

/**
 * What a node does for a load balancer. It answers the health check also without a quorum, or the balancer would drop all nodes. While
 * it is not ready, it closes each connection after the answer, so that the next request may reach another node. Thread-safe.
 */
record Balancing(Node node, HttpHandler api) implements HttpHandler {

    /** Without it, Java closes a connection after 5 idle seconds. Above the time between two reports, below balancers' idle timeouts. */
    private static final String KEEP_ALIVE = "timeout=30";

    @Override
    public CompletableFuture<Response> answer(Request request) {
        boolean isRead = request.method().equals("GET") || request.method().equals("HEAD");
        return isRead && request.path().equals("/live")
                ? CompletableFuture.completedFuture(Response.line(200, "live"))
                : api.answer(request).thenApply(this::keepOrClose);
    }

    private Response keepOrClose(Response response) {
        Connection connection = connection();
        boolean isReady = connection == Connection.READY;
        Response sent = isReady ? response.with("Keep-Alive", KEEP_ALIVE) : response.closing();
        boolean isDenial = response.status() == 401 || response.status() == 403;
        return response.status() == 503
                        || (!isReady && (isDenial || response.headers().containsKey("Confab-Connection")))
                ? sent.with("Confab-Connection", connection.name().toLowerCase(Locale.ROOT))
                : sent;
    }

    /** The loop notices a stale view a moment later. */
    private Connection connection() {
        Connection last = node.health().connection();
        return last == Connection.READY && !node.health().isLive() ? Connection.DEGRADED : last;
    }

    @Override
    public Response refusal(int status, String reason) {
        return api.refusal(status, reason);
    }

    @Override
    public boolean isWrite(Request request) {
        return Routes.isWrite(request);
    }

    @Override
    public boolean requiresHost() {
        return api.requiresHost();
    }
}
