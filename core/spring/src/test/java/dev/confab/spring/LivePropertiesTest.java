package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.settings.Rejection;
import dev.confab.spring.LiveApplication.Configured;
import dev.confab.testing.LogCapture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.convert.converter.Converter;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;

@ExtendWith(LiveApplication.Extension.class)
final class LivePropertiesTest {

    @Configuration(proxyBeanMethods = false)
    @EnableConfigurationProperties({HttpProperties.class, LimitProperties.class})
    static class Beans {

        @Bean
        @ConfigurationProperties("app.pool")
        Pool pool() {
            return new Pool();
        }

        @Bean
        @ConfigurationPropertiesBinding
        static Converter<String, Zone> zones() {
            return new Converter<>() {
                @Override
                public Zone convert(String name) {
                    return new Zone(name.charAt(name.length() - 1));
                }
            };
        }
    }

    @ConfigurationProperties("app.http")
    static class HttpProperties implements Validator {

        static final AtomicInteger MADE = new AtomicInteger();

        private Duration timeout = Duration.ofSeconds(1);
        private int retries = 3;
        private String url = "";
        private Zone zone = new Zone('-');
        private List<String> hosts = List.of();

        HttpProperties() {
            MADE.incrementAndGet();
        }

        Duration getTimeout() {
            return timeout;
        }

        void setTimeout(Duration timeout) {
            this.timeout = timeout;
        }

        int getRetries() {
            return retries;
        }

        void setRetries(int retries) {
            this.retries = retries;
        }

        String getUrl() {
            return url;
        }

        void setUrl(String url) {
            this.url = url;
        }

        Zone getZone() {
            return zone;
        }

        void setZone(Zone zone) {
            this.zone = zone;
        }

        List<String> getHosts() {
            return hosts;
        }

        void setHosts(List<String> hosts) {
            this.hosts = hosts;
        }

        @Override
        public boolean supports(Class<?> type) {
            return type == HttpProperties.class;
        }

        @Override
        public void validate(Object target, Errors errors) {
            HttpProperties http = (HttpProperties) target;
            if (http.retries < 0 && http.hosts.isEmpty()) {
                errors.rejectValue("retries", "min", "must be at least 0");
            }
        }
    }

    @ConfigurationProperties("app.limits")
    record LimitProperties(int soft, int hard) {}

    record Zone(char letter) {}

    static final class Pool {
        private int size = 10;

        public int getSize() {
            return size;
        }

        public void setSize(int size) {
            this.size = size;
        }
    }

    @Autowired
    private Configured configured;

    @Autowired
    private HttpProperties http;

    @Autowired
    private LimitProperties limits;

    @Autowired
    private Pool pool;

    @BeforeEach
    void begin() {
        configured.become(Map.of());
    }

    @Test
    void shouldBringTheKeysOfACommitWithOneBinding() {
        int before = HttpProperties.MADE.get();

        configured.become(Map.of("app.http.timeout", "3s", "app.http.hosts", "a,b,c"));

        await().untilAsserted(() -> assertThat(http.getHosts()).containsExactly("a", "b", "c"));
        assertThat(http.getTimeout()).isEqualTo(Duration.ofSeconds(3));
        assertThat(HttpProperties.MADE).hasValue(before + 1);
    }

    @Test
    void shouldGoBackToTheNextSourceOrTheDefaultIfAKeyIsRemoved() {
        configured.become(Map.of("app.http.retries", "1", "app.http.timeout", "3s"));
        await().untilAsserted(() -> assertThat(http.getRetries()).isEqualTo(1));

        configured.become(Map.of());

        await().untilAsserted(() -> assertThat(http.getRetries()).isEqualTo(7));
        await().untilAsserted(() -> assertThat(http.getTimeout()).isEqualTo(Duration.ofSeconds(1)));
    }

    @Test
    void shouldUseConvertersOfTheApplication() {
        configured.become(Map.of("app.http.zone", "eu-west-1b"));

        await().untilAsserted(() -> assertThat(http.getZone()).isEqualTo(new Zone('b')));
    }

    @Test
    void shouldKeepAllOldValuesAndSayWhyIfOneIsBad() {
        try (LogCapture log = new LogCapture()) {
            configured.become(Map.of("app.http.timeout", "3s", "app.http.retries", "s3cret"));

            await().untilAsserted(() -> assertThat(log.lines())
                    .anyMatch(line -> line.endsWith(
                            "HttpProperties (app.http) keeps its old values: app.http.retries: expected int")));
            await().untilAsserted(() -> assertThat(rejected()).containsExactly("app.http.retries: expected int"));
            assertThat(log.lines()).noneMatch(line -> line.contains("s3cret"));
        }
        assertThat(http.getTimeout()).isEqualTo(Duration.ofSeconds(1));
        assertThat(http.getRetries()).isEqualTo(7);
    }

    @Test
    void shouldKeepAllOldValuesIfTheNewOnesAreNotValidTogether() {
        try (LogCapture log = new LogCapture()) {
            configured.become(Map.of("app.http.timeout", "3s", "app.http.retries", "-1"));

            await().untilAsserted(() -> assertThat(log.lines())
                    .anyMatch(line -> line.endsWith("keeps its old values: retries must be at least 0")));
            await().untilAsserted(() -> assertThat(rejected()).containsExactly("retries must be at least 0"));
        }
        assertThat(http.getTimeout()).isEqualTo(Duration.ofSeconds(1));

        configured.become(Map.of("app.http.timeout", "3s", "app.http.retries", "-1", "app.http.hosts", "a"));

        await().untilAsserted(() -> assertThat(http.getTimeout()).isEqualTo(Duration.ofSeconds(3)));
        await().untilAsserted(() -> assertThat(rejected()).isEmpty());
    }

    @Test
    void shouldTakeWhatWasHeldBackWhenTheBadValueIsCorrected() {
        configured.become(Map.of("app.http.timeout", "3s", "app.http.retries", "-1"));
        await().untilAsserted(() -> assertThat(rejected()).hasSize(1));
        long count = configured.confab().status().rejectedValueCount();
        try (LogCapture log = new LogCapture()) {
            configured.become(Map.of("app.http.timeout", "4s", "app.http.retries", "-1"));
            await().untilAsserted(() -> assertThat(log.lines()).isNotEmpty());
        }

        configured.become(Map.of("app.http.timeout", "4s", "app.http.retries", "1"));

        await().untilAsserted(() -> assertThat(http.getRetries()).isEqualTo(1));
        await().untilAsserted(() -> assertThat(http.getTimeout()).isEqualTo(Duration.ofSeconds(4)));
        await().untilAsserted(() -> assertThat(rejected()).isEmpty());
        assertThat(configured.confab().status().rejectedValueCount())
                .as("the same value is told once")
                .isEqualTo(count);
    }

    @Test
    void shouldFollowPropertiesThatAPlaceholderRefersTo() {
        configured.become(Map.of("base.url", "http://${base.host}", "base.host", "a"));
        await().untilAsserted(() -> assertThat(http.getUrl()).isEqualTo("http://a/api"));

        configured.become(Map.of("base.url", "http://${base.host}", "base.host", "b"));

        await().untilAsserted(() -> assertThat(http.getUrl()).isEqualTo("http://b/api"));
    }

    @Test
    void shouldLeaveAloneAndNameWhatABeanMethodMakes() {
        try (LogCapture log = new LogCapture()) {
            configured.become(Map.of("app.pool.size", "11"));

            await().untilAsserted(() ->
                    assertThat(log.lines()).anyMatch(line -> line.contains("Pool (app.pool) needs a restart")));
        }
        assertThat(pool.getSize()).isEqualTo(10);
    }

    @Test
    void shouldSayThatARecordWouldHaveChanged() {
        try (LogCapture log = new LogCapture()) {
            configured.become(Map.of("app.limits.hard", "11"));

            await().untilAsserted(() -> assertThat(log.lines())
                    .anyMatch(line -> line.contains("Inject Live<LimitProperties> in its place")));
        }
        assertThat(limits.hard()).isZero();
    }

    /** What the node says of values that are not taken, as its metrics do. */
    private List<String> rejected() {
        return configured.confab().status().rejectedValues().stream()
                .filter(rejection -> rejection.key().equals("app.http.retries"))
                .map(Rejection::reason)
                .toList();
    }
}
