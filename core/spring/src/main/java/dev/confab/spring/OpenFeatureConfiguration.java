package dev.confab.spring;

import dev.confab.internal.spring.source.ConfabPropertySource;
import dev.confab.internal.spring.start.RuntimeBeanRegistrar;
import dev.confab.openfeature.ConfabProvider;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * {@code @Import} this to get a {@link ConfabProvider} for the application's layers as a bean. It is no auto-configuration, since an
 * application may inject another provider by its type. There is no such bean without a node or client.
 */
@Configuration(proxyBeanMethods = false)
public final class OpenFeatureConfiguration {

    OpenFeatureConfiguration() {}

    @Bean
    static BeanDefinitionRegistryPostProcessor confabProviderRegistrar() {
        return new RuntimeBeanRegistrar<>(
                "confabProvider",
                ConfabProvider.class,
                ConfabPropertySource.class,
                source -> new ConfabProvider(source.getSource()));
    }
}
