package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.internal.spring.source.NoChanges;
import dev.confab.internal.spring.update.LiveInstances;
import dev.confab.spring.LiveApplication.Configured;
import dev.confab.testing.LogCapture;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@ExtendWith(LiveApplication.Extension.class)
final class LiveTest {

    @Configuration(proxyBeanMethods = false)
    @EnableConfigurationProperties(Range.class)
    @Import(Client.class)
    static class Beans {

        @Bean
        Live<Fixed> fixed() {
            return () -> new Fixed("by a bean");
        }
    }

    @ConfigurationProperties("live.range")
    record Range(
            @DefaultValue("0") int from, @DefaultValue("9") int to) {

        Range {
            if (from > to) {
                throw new IllegalArgumentException();
            }
        }
    }

    @ConfigurationProperties("live.range")
    static class MutableRange {
        private int from;

        public int getFrom() {
            return from;
        }

        public void setFrom(int from) {
            this.from = from;
        }
    }

    @ConfigurationProperties("live.fixed")
    record Fixed(String name) {}

    record Client(Live<Range> range, ObjectProvider<Live<MutableRange>> mutable, Live<Fixed> fixed) {}

    @Autowired
    private Configured configured;

    @Autowired
    private Client client;

    @Autowired
    private ApplicationContext context;

    @BeforeEach
    void begin() {
        configured.become(Map.of());
    }

    @Test
    void shouldReplaceTheValuesAsAWhole() {
        Range first = client.range().get();
        MutableRange mutable = client.mutable().getObject().get();

        configured.become(Map.of("live.range.from", "10", "live.range.to", "19"));

        await().untilAsserted(() -> assertThat(client.range().get()).isEqualTo(new Range(10, 19)));
        await().untilAsserted(() ->
                assertThat(client.mutable().getObject().get().getFrom()).isEqualTo(10));
        assertThat(first).isEqualTo(new Range(0, 9));
        assertThat(mutable.getFrom()).isZero();
    }

    @Test
    void shouldKeepTheLastGoodInstance() {
        try (LogCapture log = new LogCapture()) {
            configured.become(Map.of("live.range.from", "10"));

            await().untilAsserted(() -> assertThat(log.lines())
                    .anyMatch(line -> line.endsWith("Live<Range> (live.range) keeps its old values: "
                            + "live.range: threw IllegalArgumentException")));
        }
        assertThat(client.range().get()).isEqualTo(new Range(0, 9));
    }

    @Test
    void shouldNotSayThatARecordKeepsItsValuesIfAllTakeItsLive() {
        try (LogCapture log = new LogCapture()) {
            configured.become(Map.of("live.range.to", "11"));

            await().untilAsserted(() -> assertThat(client.range().get().to()).isEqualTo(11));
            assertThat(log.lines()).noneMatch(line -> line.contains("Range"));
        }
    }

    @Test
    void shouldInjectTheBeanOfTheApplicationIfThereIsOne() {
        assertThat(client.fixed().get().name()).isEqualTo("by a bean");
    }

    @Test
    void shouldBeNoBeanThatSpringCloudFunctionTakesForAFunction() {
        assertThat(context.getBeanNamesForType(Supplier.class)).containsExactly("fixed");
    }

    @Test
    void shouldBeInjectedWithoutANode() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(LiveAutoConfiguration.class))
                .withUserConfiguration(Beans.class)
                .withPropertyValues("live.range.to=3")
                .run(started ->
                        assertThat(started.getBean(Client.class).range().get()).isEqualTo(new Range(0, 3)));
    }

    @Test
    void shouldSayWhatATypeNeeds() {
        assertThatThrownBy(() -> new LiveInstances(null, new NoChanges()).of(String.class))
                .hasMessage("Live<String> needs @ConfigurationProperties on java.lang.String");
    }
}
