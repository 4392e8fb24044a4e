package dev.confab.internal.statuspage;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.frontend.PageOptions;
import dev.confab.internal.frontend.StartCheck;
import dev.confab.internal.http.HttpHandler;
import dev.confab.internal.http.HttpLimits;
import dev.confab.internal.http.HttpListener;
import dev.confab.internal.http.Workers;
import dev.confab.internal.node.Node;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Brings requests to the {@link PageRouter}. Probes, metrics and pages run on different threads, so none waits for another. Thread-safe. */
public final class PageServer {

    private static final Log log = Log.of(PageServer.class);
    private static final String NAME = "confab-status-page";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final HttpLimits LIMITS = new HttpLimits(TIMEOUT, TIMEOUT.multipliedBy(3), TIMEOUT, 256, 256);

    /** How many requests of one kind may wait for a thread. */
    private static final int WAITING_MAX = 32;

    private final PageOptions options;
    private final HttpListener listener;
    private final Workers pages = new Workers(NAME + "-pages", 2, WAITING_MAX);
    private final Workers metrics = new Workers(NAME + "-metrics", 1, WAITING_MAX);
    private final Workers history = new Workers(NAME + "-history", 1, WAITING_MAX);

    private PageServer(PageOptions options, HttpListener listener) {
        this.options = options;
        this.listener = listener;
    }

    /** Takes the port; requests wait until {@link #serve}. */
    public static PageServer bind(PageOptions options) {
        Address address = options.address();
        try {
            return new PageServer(options, HttpListener.bind(NAME, address, LIMITS, null));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the status page cannot listen on " + address + ": " + e.getMessage()
                            + "; give statusPage(...) a free port on an address of this machine",
                    e);
        }
    }

    public void serve(Node node, StartCheck startCheck) {
        RecentChanges changes = new RecentChanges(node.history(), history, System::nanoTime);
        ReportReader reports = new ReportReader(node, startCheck, changes, Clock.systemUTC());
        PageRouter router = new PageRouter(node, startCheck, reports, options);
        HttpHandler handler = request -> switch (request.path()) {
            case PageRouter.LIVE, PageRouter.READY -> CompletableFuture.completedFuture(router.answer(request));
            case PageRouter.METRICS -> CompletableFuture.supplyAsync(() -> router.answer(request), metrics);
            default -> CompletableFuture.supplyAsync(() -> router.answer(request), pages);
        };
        listener.serve(handler, node.threads().supervisor().watch("the status page"));
        Address address = new Address(options.address().host(), listener.port());
        log.info("[{}] shows its status at http://{}", node.cluster().self().id(), address);
    }

    /** Frees the port and ends all connections at once. Idempotent. */
    public void close() {
        listener.close();
        List.of(pages, metrics, history).forEach(Workers::close);
    }
}
