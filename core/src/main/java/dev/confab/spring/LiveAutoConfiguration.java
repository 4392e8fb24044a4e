package dev.confab.spring;

import dev.confab.Confab;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.ConfigurableEnvironment;

/** Brings changed properties to the beans of an application that has a node. {@link Live} can be injected without one too. */
@AutoConfiguration
class LiveAutoConfiguration {

    @Bean
    static LiveInstances confabLiveInstances(
            ConfigurableApplicationContext context, ObjectProvider<PropertyChanges> changes) {
        return new LiveInstances(context, changes.getIfAvailable(NoChanges::new));
    }

    @Bean
    @ConditionalOnBean(Confab.class)
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static BindingRecorder confabBindingRecorder() {
        return new BindingRecorder();
    }

    @Bean
    @ConditionalOnBean(Confab.class)
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static ConfigurationPropertiesBindHandlerAdvisor confabSecretBindAdvisor(
            ConfigurableEnvironment environment, ConfabPropertySource source) {
        return handler -> new SecretBindHandler(handler, new SecretProperties(environment, source));
    }

    @Bean
    @ConditionalOnBean(Confab.class)
    static PropertyUpdates confabPropertyUpdates(
            ConfigurableApplicationContext context, ConfabPropertySource source, LiveInstances lives) {
        return new PropertyUpdates(context, source, lives);
    }
}
