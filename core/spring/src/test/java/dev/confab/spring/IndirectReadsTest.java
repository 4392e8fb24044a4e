package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.confab.Confab;
import dev.confab.rollout.PendingRestarts;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.EnvironmentAware;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.core.SpringVersion;
import org.springframework.core.convert.converter.Converter;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Beans whose values depend on more than a property and its type: on other beans, converters, scopes and conditions. */
final class IndirectReadsTest {

    private static ConfigurableApplicationContext context;
    private static ShopApplication.Operator operator;

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(LiveAutoConfiguration.class)
    @EnableConfigurationProperties(Peers.class)
    @Import({Report.class, Cached.class, Service.class, Sizes.class, Range.class, Step.class, Clients.class})
    static class Beans {

        @Bean
        static BeanFactoryPostProcessor scopes() {
            return beans -> {
                beans.registerScope("refresh", new ShopApplication.RefreshScope());
                beans.registerScope("step", new SimpleThreadScope());
            };
        }

        @Bean
        @ConfigurationPropertiesBinding
        static UnitConverter unitConverter() {
            return new UnitConverter();
        }

        @Bean
        @ConfigurationProperties("timer")
        Timer timer() {
            return new Timer();
        }

        @Bean
        @Conditional(OnMailOrSms.class)
        StringBuilder notifier() {
            return new StringBuilder();
        }
    }

    @Component("sizes")
    @ConfigurationProperties("sizes")
    static class Sizes implements EnvironmentAware {

        private @Nullable Environment environment;
        private volatile int batch = 1;

        @Value("${default-page:10}")
        volatile int page;

        @Override
        public void setEnvironment(Environment environment) {
            this.environment = environment;
        }

        public int getBatch() {
            return batch;
        }

        public void setBatch(int batch) {
            this.batch = Math.min(batch, Objects.requireNonNull(environment).getProperty("max", Integer.class, 99));
        }

        public void setPage(int page) {
            this.page = page;
        }
    }

    @Component("service")
    public record Service(Sizes sizes) {

        public int batch() {
            return sizes.getBatch();
        }
    }

    @Component("report")
    static class Report {

        @Value("#{@service.batch()}")
        volatile int batch;

        @Scheduled(cron = "#{environment['report.cron'] ?: '-'}")
        @Scheduled(cron = "${report.other-cron:-}", zone = "${report.zone:}")
        @Scheduled(fixedDelayString = "${report.delay:1000}")
        void send() {}
    }

    @Component
    @Scope("refresh")
    static class Cached {

        final int batch;

        Cached(Service service) {
            this.batch = service.batch();
        }
    }

    @Component
    @ConfigurationProperties("range")
    static class Range implements InitializingBean {

        volatile int min;

        public void setMin(int min) {
            this.min = min;
        }

        @Override
        public void afterPropertiesSet() {
            assertThat(min).isLessThan(5);
        }
    }

    @Component
    @Scope("step")
    static class Step {

        @Value("#{jobParameters['size'] ?: ${step.size:1}}")
        int size;
    }

    @Configuration(value = "clients", proxyBeanMethods = false)
    static class Clients {

        @Value("${client.url:none}")
        String url;

        @Bean
        StringBuilder client() {
            return new StringBuilder(url);
        }
    }

    @ConfigurationProperties("peers")
    record Peers(List<String> hosts) {}

    static class Timer {

        public void setUnit(TimeUnit unit) {}
    }

    static final class UnitConverter implements Converter<String, TimeUnit> {

        @Override
        public TimeUnit convert(String text) {
            return text.equals("ms") ? TimeUnit.MILLISECONDS : TimeUnit.valueOf(text.toUpperCase(Locale.ROOT));
        }
    }

    static final class OnMailOrSms extends AnyNestedCondition {

        OnMailOrSms() {
            super(ConfigurationPhase.REGISTER_BEAN);
        }

        @ConditionalOnProperty("mail.enabled")
        interface Mail {}

        @ConditionalOnProperty("sms.enabled")
        interface Sms {}
    }

    @BeforeAll
    static void start() {
        SpringApplication application = Application.of(Beans.class);
        application.setDefaultProperties(Map.of("peers.hosts[0]", "a", "peers.hosts[1]", "b"));
        context = application.run("--confab.namespace=" + ShopApplication.NAMESPACE, "--confab.in-memory=true");
        operator = new ShopApplication.Operator(context.getBean(Confab.class));
    }

    @AfterEach
    void end() {
        operator.become();
    }

    @AfterAll
    static void stop() {
        context.close();
    }

    @Test
    void shouldUpdateWhatReadsThroughAnotherBean() {
        assertThat(context.getBean(Cached.class).batch).isEqualTo(1);

        operator.become("sizes.batch", "7");

        assertThat(context.getBean(Report.class).batch).isEqualTo(7);
        assertThat(context.getBean(Cached.class).batch).isEqualTo(7);
    }

    @Test
    void shouldPreferABoundPropertyToTheValueAnnotationOfItsField() {
        Sizes sizes = context.getBean(Sizes.class);
        operator.become("sizes.page", "20");

        operator.become("sizes.page", "20", "default-page", "30");
        assertThat(sizes.page).isEqualTo(20);

        operator.become("default-page", "30");
        assertThat(sizes.page).isEqualTo(30);
    }

    @ParameterizedTest
    @CsvSource({"sizes.batch, 2", "step.size, 2", "timer.unit, ms", "report.delay, PT90S", "report.other-cron, @daily"})
    void shouldNotRejectWhatAStartAccepts(String key, String value) {
        operator.become(key, value);

        assertThat(operator.rejectedKeys()).isEmpty();
    }

    @Test
    void shouldAcceptADelayWithUnitsIfThisSpringDoes() {
        operator.become("report.delay", "1m30s");

        assertThat(operator.rejectedKeys()).hasSize(SpringVersion.getVersion().startsWith("6.1.") ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"timer.unit, weeks", "report.delay, 1.5s", "report.other-cron, 0 3 * * *", "report.zone, Mars/Base"})
    void shouldRejectWhatFailsTheNextStart(String key, String value) {
        operator.become(key, value);

        assertThat(operator.rejectedKeys()).containsExactly(key);
    }

    @ParameterizedTest
    @CsvSource({
        "range.min, 9, the init method of Range (range)",
        "report.cron, @daily, @Scheduled of report",
        "sms.enabled, true, the condition of IndirectReadsTest.Beans#notifier",
        "peers.hosts[0], a, Peers (peers)",
        "client.url, b, a @Bean method of clients",
    })
    void shouldNameAKeyThatIsReadOnlyAtAStart(String key, String value, String bean) {
        operator.become(key, value);

        assertThat(operator.confab().pendingRestarts().join().keys())
                .extracting(PendingRestarts.Key::key, PendingRestarts.Key::bean)
                .containsExactly(tuple(key, bean));
    }
}
