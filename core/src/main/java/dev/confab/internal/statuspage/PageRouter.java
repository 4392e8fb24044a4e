package dev.confab.internal.statuspage;

import dev.confab.internal.node.MetricsAccess;
import dev.confab.internal.node.Node;
import dev.confab.metrics.ConfabMetrics;
import java.util.Map;

/** Decides who may see what, and answers. Knows nothing of sockets. Thread-safe. */
final class PageRouter {

    static final String LIVE = "/live";
    static final String READY = "/ready";
    static final String METRICS = "/metrics";

    private static final String PAGE = "/";
    private static final String JSON = "/status.json";

    private static final Map<String, PageResponse> ASSETS = Map.of(
            "/page.css", Asset.read("page.css", "text/css"), "/page.js", Asset.read("page.js", "text/javascript"));

    private final Node node;
    private final StartCheck startCheck;
    private final ReportReader reports;
    private final HostCheck hosts;
    private final boolean isShownBeyondLoopback;

    PageRouter(Node node, StartCheck startCheck, ReportReader reports, PageOptions options) {
        this.node = node;
        this.startCheck = startCheck;
        this.reports = reports;
        this.hosts = new HostCheck(options.address().host());
        this.isShownBeyondLoopback = options.isShownBeyondLoopback();
    }

    PageResponse answer(PageRequest request) {
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return PageResponse.line(405, "this page can only be read; changes are made with the command line");
        }
        return switch (request.path()) {
            case LIVE -> PageResponse.line(200, "live");
            case READY -> ready();
            case METRICS -> metrics();
            default -> page(request);
        };
    }

    private PageResponse ready() {
        return startCheck.isReady()
                ? PageResponse.line(200, "ready")
                : PageResponse.line(503, "not ready, it waits for: " + startCheck.waitsFor());
    }

    private PageResponse metrics() {
        return new PageResponse(
                200,
                ConfabMetrics.PROMETHEUS_CONTENT_TYPE,
                MetricsAccess.METRICS.get().of(node).prometheusText());
    }

    private PageResponse page(PageRequest request) {
        if (!hosts.accepts(request.host())) {
            return PageResponse.line(
                    403, "open this page by an IP address or as localhost, or name its host in statusPage(...)");
        }
        if (!request.isLocal() && !isShownBeyondLoopback) {
            return PageResponse.line(
                    403,
                    "beyond this machine there are only /live, /ready and /metrics, unless the node has"
                            + " statusPageBeyondLoopback()");
        }
        PageResponse asset = ASSETS.get(request.path());
        if (asset != null) {
            return asset;
        }
        if (!request.path().equals(PAGE) && !request.path().equals(JSON)) {
            return PageResponse.line(404, "there are /, /status.json, /live, /ready and /metrics");
        }
        PageQuery query;
        try {
            query = PageQuery.parse(request.query());
        } catch (IllegalArgumentException e) {
            return PageResponse.line(400, "cannot be read: " + e.getMessage());
        }
        boolean isJson = request.path().equals(JSON);
        StatusReport report = reports.read(query, request.isLocal(), isJson);
        if (isJson) {
            return new PageResponse(200, PageResponse.JSON, RecordJson.write(report));
        }
        return request.accept().contains("text/html")
                ? new PageResponse(200, PageResponse.HTML, HtmlPage.write(report, query))
                : new PageResponse(200, PageResponse.TEXT, TextPage.write(report, query));
    }
}
