package dev.confab.metrics;

import dev.confab.Confab;
import dev.confab.metrics.Metric.Sample;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Adds the metrics of a node to a registry of Micrometer: {@code new ConfabMeterBinder(confab).bindTo(registry)}. Prometheus sees the same
 * names and values as in {@link ConfabMetrics#prometheusText}. Immutable.
 */
public final class ConfabMeterBinder implements MeterBinder {

    private final List<Metric> metrics;
    private final Tags tags;

    public ConfabMeterBinder(Confab confab) {
        this(confab, Tags.empty());
    }

    /** @param tags for each meter; if several nodes share a registry, they need different ones, or only the first is shown */
    public ConfabMeterBinder(Confab confab, Iterable<Tag> tags) {
        this.metrics = confab.metrics().list();
        this.tags = Tags.of(tags);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        for (Metric metric : metrics) {
            switch (metric.type()) {
                case GAUGE -> metric.samples().forEach(sample -> bindGauge(metric, sample, registry));
                case COUNTER -> metric.samples().forEach(sample -> bindCounter(metric, sample, registry));
                case SUMMARY -> bindTimer(metric, registry);
            }
        }
    }

    private void bindGauge(Metric metric, Sample sample, MeterRegistry registry) {
        Gauge.builder(meterName(metric), sample::value)
                .description(metric.help())
                .baseUnit(metric.unit().orElse(null))
                .tags(tagsOf(sample))
                .register(registry);
    }

    /** The registry holds the object weakly and the function strongly: so that the sample stays, the function names it itself. */
    private void bindCounter(Metric metric, Sample sample, MeterRegistry registry) {
        FunctionCounter.builder(meterName(metric), sample, same -> sample.value())
                .description(metric.help())
                .tags(tagsOf(sample))
                .register(registry);
    }

    /** As {@link #bindCounter}. */
    private void bindTimer(Metric metric, MeterRegistry registry) {
        Sample count = metric.samples().get(0);
        Sample sum = metric.samples().get(1);
        FunctionTimer.builder(
                        meterName(metric), count, same -> (long) count.value(), same -> sum.value(), TimeUnit.SECONDS)
                .description(metric.help())
                .tags(tagsOf(count))
                .register(registry);
    }

    private Tags tagsOf(Sample sample) {
        List<Tag> own = sample.labels().entrySet().stream()
                .map(label -> Tag.of(label.getKey(), label.getValue()))
                .toList();
        return tags.and(own);
    }

    /** Without what a registry adds in its own way: the unit, and that it is a counter. */
    private static String meterName(Metric metric) {
        String ending =
                metric.type() == Metric.Type.COUNTER ? "total" : metric.unit().orElse("");
        String name = metric.name();
        return (name.endsWith("_" + ending) ? name.substring(0, name.length() - ending.length() - 1) : name)
                .replace('_', '.');
    }
}
