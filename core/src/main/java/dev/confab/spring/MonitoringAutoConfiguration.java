package dev.confab.spring;

import dev.confab.Confab;
import dev.confab.metrics.ConfabMeterBinder;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;

/** Shows the metrics and the health of an application's node to Spring Boot, and hides its secrets there, if the application has the libraries for them. */
@AutoConfiguration
@ConditionalOnBean(Confab.class)
class MonitoringAutoConfiguration {

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "io.micrometer.core.instrument.binder.MeterBinder")
    static class Metrics {

        @Bean
        ConfabMeterBinder confabMeterBinder(Confab confab) {
            return new ConfabMeterBinder(confab);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.endpoint.SanitizingFunction")
    @ConditionalOnBean(ConfabPropertySource.class)
    static class Masking {

        @Bean
        SecretSanitizer confabSecretSanitizer(ConfigurableEnvironment environment, ConfabPropertySource source) {
            return new SecretSanitizer(new SecretProperties(environment, source));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = HealthIndicatorFactory.SINCE_BOOT_4 + ".HealthIndicator")
    @ConditionalOnProperty(name = "management.health.confab.enabled", matchIfMissing = true)
    static class HealthSinceBoot4 {

        @Bean
        HealthIndicatorFactory confabHealthIndicator(Confab confab) {
            return new HealthIndicatorFactory(confab, HealthIndicatorFactory.SINCE_BOOT_4);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = HealthIndicatorFactory.BEFORE_BOOT_4 + ".HealthIndicator")
    @ConditionalOnProperty(name = "management.health.confab.enabled", matchIfMissing = true)
    static class HealthBeforeBoot4 {

        @Bean
        HealthIndicatorFactory confabHealthIndicator(Confab confab) {
            return new HealthIndicatorFactory(confab, HealthIndicatorFactory.BEFORE_BOOT_4);
        }
    }
}
