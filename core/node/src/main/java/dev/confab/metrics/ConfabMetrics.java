package dev.confab.metrics;

import dev.confab.internal.concurrent.PlatformThreads;
import dev.confab.internal.node.Instance;
import dev.confab.internal.node.MetricsAccess;
import java.util.List;

/**
 * The metrics of a node, from {@code confab.metrics()}. Each call reads the present values from the node's memory, also after it was closed.
 * Applications with Micrometer use {@link ConfabMeterBinder}, which shows the same. Thread-safe.
 */
public final class ConfabMetrics {

    /** The {@code Content-Type} of {@link #prometheusText}. */
    public static final String PROMETHEUS_CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    static {
        MetricsAccess.METRICS.register(ConfabMetrics::new);
    }

    private final List<Metric> metrics;

    private ConfabMetrics(Instance instance) {
        this.metrics = MetricList.of(instance);
    }

    /** Returns all metrics in the text format of Prometheus, for an endpoint that it scrapes. */
    public String prometheusText() {
        return PlatformThreads.get(() -> PrometheusText.of(metrics));
    }

    List<Metric> list() {
        return metrics;
    }
}
