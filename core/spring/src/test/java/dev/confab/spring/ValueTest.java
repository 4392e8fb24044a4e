package dev.confab.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.spring.LiveApplication.Configured;
import dev.confab.testing.LogCapture;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@ExtendWith(LiveApplication.Extension.class)
final class ValueTest {

    static final AtomicInteger MADE = new AtomicInteger();

    @Configuration
    @Import(Mailer.class)
    static class Beans {

        @Value("${mail.retries:3}")
        int retries;

        @Bean
        StringBuilder text(@Value("${mail.timeout:1s}") Duration timeout) {
            return new StringBuilder("made " + MADE.incrementAndGet());
        }

        /** As transactions and other aspects do. */
        @Bean
        static BeanPostProcessor proxies() {
            return new BeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    if (!(bean instanceof Mailer)) {
                        return bean;
                    }
                    ProxyFactory proxy = new ProxyFactory(bean);
                    proxy.setProxyTargetClass(true);
                    return proxy.getProxy();
                }
            };
        }
    }

    @Retention(RetentionPolicy.RUNTIME)
    @Value("#{'${mail.to:a,b}'.split(',')}")
    @interface Recipients {}

    static class Base {
        @Value("${mail.timeout:1s}")
        private Duration timeout;

        Duration timeout() {
            return timeout;
        }
    }

    static class Mailer extends Base {

        @Recipients
        private List<String> recipients;

        private String subject;
        private String footer;

        @Value("${mail.subject:-}")
        void setSubject(String subject) {
            this.subject = subject;
        }

        @Autowired
        void setFooter(@Value("${mail.footer:-}") String footer) {
            this.footer = footer;
        }

        List<String> recipients() {
            return recipients;
        }

        String subject() {
            return subject;
        }

        String footer() {
            return footer;
        }
    }

    @Autowired
    private Configured configured;

    @Autowired
    private Mailer mailer;

    @Autowired
    private Beans beans;

    @BeforeEach
    void begin() {
        configured.become(Map.of());
    }

    @Test
    void shouldSetFieldsAndCallSetters() {
        configured.become(Map.of("mail.timeout", "2s", "mail.to", "c", "mail.subject", "s", "mail.footer", "f"));

        await().untilAsserted(() -> assertThat(mailer.timeout()).isEqualTo(Duration.ofSeconds(2)));
        await().untilAsserted(() -> assertThat(mailer.recipients()).containsExactly("c"));
        await().untilAsserted(() -> assertThat(mailer.subject()).isEqualTo("s"));
        await().untilAsserted(() -> assertThat(mailer.footer()).isEqualTo("f"));

        configured.become(Map.of());

        await().untilAsserted(() -> assertThat(mailer.timeout()).isEqualTo(Duration.ofSeconds(1)));
        await().untilAsserted(() -> assertThat(mailer.recipients()).containsExactly("a", "b"));
    }

    @Test
    void shouldSetFieldsOfAConfigurationAndCallNoBeanMethodAgain() {
        int made = MADE.get();

        configured.become(Map.of("mail.timeout", "2s", "mail.retries", "4"));

        await().untilAsserted(() -> assertThat(beans.retries).isEqualTo(4));
        assertThat(MADE).hasValue(made);
    }

    @Test
    void shouldKeepTheOldValueIfTheNewOneIsBad() {
        try (LogCapture log = new LogCapture()) {
            configured.become(Map.of("mail.timeout", "s3cret", "mail.subject", "s"));

            await().untilAsserted(() -> assertThat(mailer.subject()).isEqualTo("s"));
            await().untilAsserted(() -> assertThat(log.lines())
                    .anyMatch(line -> line.endsWith("keeps its old value of Base.timeout: expected Duration")));
            assertThat(log.lines()).noneMatch(line -> line.contains("s3cret"));
        }
        assertThat(mailer.timeout()).isEqualTo(Duration.ofSeconds(1));
    }
}
