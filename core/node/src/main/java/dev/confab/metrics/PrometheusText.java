package dev.confab.metrics;

import dev.confab.metrics.Metric.Sample;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes metrics in the text format of Prometheus, version 0.0.4. */
final class PrometheusText {

    private final StringBuilder text = new StringBuilder();

    private PrometheusText() {}

    static String of(List<Metric> metrics) {
        PrometheusText writer = new PrometheusText();
        metrics.forEach(writer::write);
        return writer.text.toString();
    }

    private void write(Metric metric) {
        String name = metric.name();
        text.append("# HELP ").append(name).append(' ').append(metric.help()).append('\n');
        text.append("# TYPE ")
                .append(name)
                .append(' ')
                .append(metric.type().name().toLowerCase(Locale.ROOT))
                .append('\n');
        if (metric.type() == Metric.Type.SUMMARY) {
            write(name + "_count", metric.samples().get(0));
            write(name + "_sum", metric.samples().get(1));
        } else {
            metric.samples().forEach(sample -> write(name, sample));
        }
    }

    private void write(String name, Sample sample) {
        text.append(name)
                .append(labels(sample.labels()))
                .append(' ')
                .append(number(sample.value()))
                .append('\n');
    }

    private static String labels(Map<String, String> labels) {
        return labels.isEmpty()
                ? ""
                : new TreeMap<>(labels)
                        .entrySet().stream()
                                .map(label -> label.getKey() + "=\"" + escaped(label.getValue()) + '"')
                                .collect(Collectors.joining(",", "{", "}"));
    }

    private static String escaped(String value) {
        return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    private static String number(double value) {
        if (value == Double.POSITIVE_INFINITY) {
            return "+Inf";
        }
        return value == (long) value ? Long.toString((long) value) : Double.toString(value);
    }
}
