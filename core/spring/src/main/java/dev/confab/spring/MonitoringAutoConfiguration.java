package dev.confab.spring;

import dev.confab.Confab;
import dev.confab.internal.framework.RequestCheck;
import dev.confab.internal.spring.actuator.HealthIndicatorFactory;
import dev.confab.internal.spring.actuator.RequestCounter;
import dev.confab.internal.spring.actuator.SecretSanitizer;
import dev.confab.internal.spring.actuator.WebStack;
import dev.confab.internal.spring.source.ConfabPropertySource;
import dev.confab.internal.spring.source.OwnEnvironment;
import dev.confab.internal.spring.source.SecretProperties;
import dev.confab.internal.spring.start.RuntimeBeanRegistrar;
import dev.confab.metrics.ConfabMeterBinder;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.io.ResourceLoader;

/**
 * Shows the metrics and the health of an application's node to Spring Boot, hides its secrets there, and counts its requests for
 * rollouts, if the application has the libraries for them.
 */
@AutoConfiguration(
        afterName = {
            "org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration",
            "org.springframework.boot.actuate.autoconfigure.observation.ObservationAutoConfiguration"
        })
class MonitoringAutoConfiguration {

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "io.micrometer.core.instrument.binder.MeterBinder")
    static class Metrics {

        @Bean
        static RuntimeBeanRegistrar<?, ?> confabMeterBinderRegistrar() {
            return new RuntimeBeanRegistrar<>(
                    "confabMeterBinder", ConfabMeterBinder.class, Confab.class, ConfabMeterBinder::new);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.endpoint.SanitizingFunction")
    static class Masking {

        @Bean
        static RuntimeBeanRegistrar<?, ?> confabSecretSanitizerRegistrar(ConfigurableEnvironment environment) {
            return new RuntimeBeanRegistrar<>(
                    "confabSecretSanitizer",
                    SecretSanitizer.class,
                    ConfabPropertySource.class,
                    source -> new SecretSanitizer(new SecretProperties(environment, source)));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = HealthIndicatorFactory.SINCE_BOOT_4 + ".HealthIndicator")
    @ConditionalOnProperty(name = "management.health.confab.enabled", matchIfMissing = true)
    static class HealthSinceBoot4 {

        @Bean
        static RuntimeBeanRegistrar<?, ?> confabHealthIndicatorRegistrar() {
            return healthIndicator(HealthIndicatorFactory.SINCE_BOOT_4);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = HealthIndicatorFactory.BEFORE_BOOT_4 + ".HealthIndicator")
    @ConditionalOnProperty(name = "management.health.confab.enabled", matchIfMissing = true)
    static class HealthBeforeBoot4 {

        @Bean
        static RuntimeBeanRegistrar<?, ?> confabHealthIndicatorRegistrar() {
            return healthIndicator(HealthIndicatorFactory.BEFORE_BOOT_4);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnClass(name = WebStack.MVC)
    @ConditionalOnBean(type = "io.micrometer.observation.ObservationRegistry")
    static class ServletRequests {

        @Bean
        static RuntimeBeanRegistrar<?, ?> confabRequestCounterRegistrar(
                ConfigurableEnvironment environment, ResourceLoader resources) {
            return requestCounter(environment, WebStack.servlet(resources.getClassLoader()));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    @ConditionalOnClass(name = WebStack.WEBFLUX)
    @ConditionalOnBean(type = "io.micrometer.observation.ObservationRegistry")
    static class ReactiveRequests {

        @Bean
        static RuntimeBeanRegistrar<?, ?> confabRequestCounterRegistrar(
                ConfigurableEnvironment environment, ResourceLoader resources) {
            return requestCounter(environment, WebStack.reactive(resources.getClassLoader()));
        }
    }

    /** A stored value does not set the option: a writer must not turn off the check of its own rollouts. */
    private static RuntimeBeanRegistrar<?, ?> requestCounter(ConfigurableEnvironment environment, WebStack stack) {
        return new RuntimeBeanRegistrar<>("confabRequestCounter", RequestCounter.class, Confab.class, confab -> {
            Binder own = Binder.get(new OwnEnvironment(environment));
            String option = own.bind(RequestCheck.OPTION, String.class).orElse("");
            String graphQlPath = own.bind("spring.graphql.http.path", String.class)
                    .orElseGet(
                            () -> own.bind("spring.graphql.path", String.class).orElse("/graphql"));
            return new RequestCounter(
                    RequestCheck.parse(option).map(check -> check.start(confab)).orElse(null), stack, graphQlPath);
        });
    }

    /** Declared as a raw {@code FactoryBean}, so that Spring asks the instance for its object type. */
    private static RuntimeBeanRegistrar<?, ?> healthIndicator(String packageName) {
        return new RuntimeBeanRegistrar<>(
                "confabHealthIndicator",
                FactoryBean.class,
                Confab.class,
                confab -> new HealthIndicatorFactory(confab, packageName));
    }
}
