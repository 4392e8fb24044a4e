package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.confab.Confab;
import dev.confab.rollout.PendingRestarts;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.AbstractFactoryBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportResource;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

@Tag("slow")
final class CopiedValuesTest {

    private static ConfigurableApplicationContext context;
    private static ShopApplication.Operator operator;

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({LiveAutoConfiguration.class, PropertyPlaceholderAutoConfiguration.class})
    @EnableConfigurationProperties({Pay.class, Mapped.class, Sizes.class})
    @Import({
        Service.class,
        Copier.class,
        Slots.class,
        Starter.class,
        Registry.class,
        Quota.class,
        Factory.class,
        Opener.class,
        Tuner.class
    })
    @ImportResource("classpath:spring/batch.xml")
    static class Beans {

        @Bean
        static BeanFactoryPostProcessor refreshScope() {
            return ShopApplication.refreshScope();
        }

        @Bean
        AtomicInteger client(Pay pay) {
            return new AtomicInteger(new ClientBuilder(pay).build());
        }

        @Bean
        AtomicInteger indirect(Limited service) {
            return new AtomicInteger(service.limit());
        }

        @Bean
        AtomicInteger fromLive(Live<ShopApplication.Rates> rates) {
            return new AtomicInteger(rates.get().perSecond());
        }

        @Bean
        AtomicInteger fromScope(Registry registry) {
            return new AtomicInteger(registry.size());
        }

        @Bean
        AtomicInteger lookedUp(Environment environment) {
            return new AtomicInteger(environment.getProperty("direct.size", Integer.class, 1));
        }

        @Bean
        AtomicInteger bound(Environment environment) {
            return new AtomicInteger(Binder.get(environment)
                    .bindOrCreate("limits", ShopApplication.Limits.class)
                    .soft());
        }

        @Bean
        StringBuilder reflected(Mapped mapped) {
            return new StringBuilder().append(new BeanWrapperImpl(mapped).getPropertyValue("maxSize"));
        }

        @Bean
        AtomicInteger fromProvidedScope(ObjectProvider<Quota> quota) {
            return new AtomicInteger(quota.getObject().size());
        }

        @Bean
        ClientBuilder holder(Pay pay) {
            return new ClientBuilder(pay);
        }
    }

    @ConfigurationProperties("pay")
    static class Pay {
        int seconds;
        int retries;
        int limit;
        int fee;

        public int getSeconds() {
            return seconds;
        }

        public void setSeconds(int seconds) {
            this.seconds = seconds;
        }

        public void setRetries(int retries) {
            this.retries = retries;
        }

        public void setLimit(int limit) {
            this.limit = limit;
        }

        public void setFee(int fee) {
            this.fee = fee;
        }
    }

    @ConfigurationProperties("mapped")
    static class Mapped extends ShopApplication.Pool {}

    @ConfigurationProperties("sizes")
    static class Sizes {
        int made;

        public void setMade(int made) {
            this.made = made;
        }
    }

    @Component("factory")
    static class Factory extends AbstractFactoryBean<AtomicInteger> {
        private final Sizes sizes;

        Factory(Sizes sizes) {
            this.sizes = sizes;
        }

        @Override
        public Class<?> getObjectType() {
            return AtomicInteger.class;
        }

        @Override
        protected AtomicInteger createInstance() {
            return new AtomicInteger(sizes.made);
        }
    }

    interface Opening extends ApplicationRunner {}

    @Component("opener")
    record Opener(Environment environment) implements Opening {
        @Override
        public void run(ApplicationArguments arguments) {
            environment.getProperty("opener.size");
        }
    }

    @Component("tuner")
    record Tuner(Environment environment) implements BeanPostProcessor {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            return bean instanceof StringBuilder text ? text.append(environment.getProperty("tuner.size")) : bean;
        }
    }

    record ClientBuilder(Pay pay) {
        int build() {
            return pay.getSeconds();
        }
    }

    interface Limited {
        int limit();
    }

    record Service(Pay pay) implements Limited, InitializingBean {
        @Override
        public void afterPropertiesSet() {
            Objects.requireNonNull(pay);
        }

        @Override
        public int limit() {
            return pay.limit;
        }

        int fee() {
            return pay.fee;
        }
    }

    @Component("copier")
    static class Copier {
        final Pay pay;
        final int retries;

        Copier(Pay pay) {
            this.pay = pay;
            this.retries = pay.retries;
        }
    }

    @Component("slots")
    static class Slots implements InitializingBean {
        @Value("${slots.count:1}")
        int count;

        @Value("${slots.wait:1}")
        int wait;

        int bytes;
        int total;

        @Value("${slots.kilobytes:1}")
        void setKilobytes(int kilobytes) {
            bytes = 1000 * kilobytes;
        }

        @Override
        public void afterPropertiesSet() {
            total = count * bytes;
        }
    }

    @Component("starter")
    static class Starter implements ApplicationRunner {
        @Value("${starter.first:1}")
        int first;

        @Value("${starter.second:1}")
        int second;

        int total;

        @Override
        public void run(ApplicationArguments arguments) {
            total += first;
        }

        @EventListener(ApplicationReadyEvent.class)
        void onReady() {
            total += second;
        }
    }

    @Scope(value = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class Registry {
        private final int size;

        Registry(@Value("${registry.size:1}") int size) {
            this.size = size;
        }

        int size() {
            return size;
        }
    }

    @Scope(value = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class Quota {
        private final int size;

        Quota(@Value("${quota.size:1}") int size) {
            this.size = size;
        }

        int size() {
            return size;
        }
    }

    static class Batch extends ShopApplication.Pool {
        @Value("${batch.threads:1}")
        int threads;

        int started;

        void open() {
            started = threads;
        }
    }

    @BeforeAll
    static void start() {
        context = Application.run(
                Beans.class, "--confab.namespace=" + ShopApplication.NAMESPACE, "--confab.in-memory=true");
        operator = new ShopApplication.Operator(context.getBean(Confab.class));
    }

    @AfterEach
    void end() {
        operator.become();
        assertThat(pending()).isEmpty();
    }

    @AfterAll
    static void stop() {
        context.close();
    }

    @ParameterizedTest
    @CsvSource({
        "pay.seconds, client",
        "pay.retries, copier",
        "pay.limit, indirect",
        "rates.per-second, fromLive",
        "registry.size, fromScope",
        "quota.size, fromProvidedScope",
        "sizes.made, factory",
        "opener.size, opener",
        "tuner.size, tuner",
        "direct.size, lookedUp",
        "limits.soft, bound",
        "mapped.max-size, reflected",
        "slots.count, slots",
        "slots.kilobytes, slots",
        "starter.first, starter",
        "starter.second, starter",
        "batch.threads, batch",
        "batch.size, the definition of batch",
    })
    void shouldNameABeanThatReadAKeyAtItsStart(String key, String bean) {
        long revision = operator.become(key, "7");

        assertThat(pending())
                .extracting(PendingRestarts.Key::key, PendingRestarts.Key::bean, PendingRestarts.Key::isCertain)
                .containsExactly(tuple(key, bean + " (possibly)", false));
        assertThat(operator.confab().metrics().prometheusText()).contains("confab_pending_restart_keys 0\n");
        assertThat(operator.adoption(revision).isReached()).isTrue();
    }

    @Test
    void shouldNotNameWhatIsReadAtEachUseOrHasItsOldValue() {
        operator.become("pay.fee", "7", "slots.wait", "7", "slots.count", "1", "batch.size", "1");

        assertThat(context.getBean(Service.class).fee()).isEqualTo(7);
        assertThat(pending()).isEmpty();
    }

    @Test
    void shouldNameABeanOfAContextBelow() {
        try (AnnotationConfigApplicationContext below = new AnnotationConfigApplicationContext()) {
            below.setParent(context);
            below.registerBean("below", Copier.class);
            below.refresh();

            operator.become("pay.retries", "7");

            assertThat(pending()).extracting(PendingRestarts.Key::bean).contains("below (possibly)");
        }
    }

    private static List<PendingRestarts.Key> pending() {
        return operator.confab().pendingRestarts().join().keys();
    }
}
