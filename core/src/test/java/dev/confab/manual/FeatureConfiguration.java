package dev.confab.manual;

import dev.confab.openfeature.ConfabProvider;
import dev.confab.spring.OpenFeatureConfiguration;
import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.OpenFeatureAPI;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@Import(OpenFeatureConfiguration.class)
class FeatureConfiguration {

    @Bean(destroyMethod = "shutdown")
    OpenFeatureAPI openFeature(ConfabProvider provider) {
        OpenFeatureAPI api = OpenFeatureAPI.createIsolated(); // one for each application context
        api.setProviderAndWait(provider);
        return api;
    }

    @Bean
    Client features(OpenFeatureAPI api) {
        return api.getClient();
    }
}
