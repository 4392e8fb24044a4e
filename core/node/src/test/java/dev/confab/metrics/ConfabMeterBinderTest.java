package dev.confab.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What Micrometer is told of a node. */
@Tag("slow")
final class ConfabMeterBinderTest {

    private final Confab confab = Confab.startInMemory();

    @AfterEach
    void close() {
        confab.close();
    }

    @Test
    void shouldShowTheSameAsPrometheusText() {
        // given
        confab.map("orders").put("timeout", "5s").join();
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new ConfabMeterBinder(confab).bindTo(registry);
        confab.close(); // nothing but the age changes any more

        // when
        String byMicrometer = registry.scrape();
        String ours = confab.metrics().prometheusText();

        // then
        assertThat(lines(ours)).hasSizeGreaterThan(50).containsExactlyInAnyOrderElementsOf(lines(byMicrometer));
    }

    /** Numbers of both in one spelling, without the age. */
    private static List<String> lines(String text) {
        return text.lines()
                .map(line -> line.replaceFirst("\\.0$", "").replaceFirst("^(confab_view_age_seconds) .*", "$1"))
                .toList();
    }

    @Test
    void shouldGoOnCountingWhenOnlyTheRegistryIsLeft() {
        // given
        MeterRegistry registry = new SimpleMeterRegistry();
        new ConfabMeterBinder(confab).bindTo(registry);

        // when
        System.gc();
        confab.map("orders").put("timeout", "5s").join();

        // then
        assertThat(registry.get("confab.writes")
                        .tag("outcome", "committed")
                        .functionCounter()
                        .count())
                .isEqualTo(1);
        assertThat(registry.get("confab.write").functionTimer().count()).isEqualTo(1);
        assertThat(registry.get("confab.store").gauge().value()).isPositive();
    }

    @Test
    void shouldTellNodesInOneRegistryApartByTheirTags() {
        // given
        MeterRegistry registry = new SimpleMeterRegistry();
        confab.map("orders").put("timeout", "5s").join();

        // when
        try (Confab other = Confab.startInMemory()) {
            new ConfabMeterBinder(confab, Tags.of("part", "orders")).bindTo(registry);
            new ConfabMeterBinder(other, Tags.of("part", "billing")).bindTo(registry);
        }

        // then
        assertThat(registry.get("confab.store").gauges())
                .extracting(Gauge::value)
                .containsExactlyInAnyOrder(0.0, (double) "timeout5s".length());
    }
}
