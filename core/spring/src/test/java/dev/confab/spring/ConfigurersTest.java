package dev.confab.spring;

import static dev.confab.spring.Application.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.PlaceholderConfigurerSupport;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;

/** Behind a placeholder configurer with its own file, a change is in effect, or reported. */
final class ConfigurersTest {

    @ImportAutoConfiguration(LiveAutoConfiguration.class)
    static class Values {
        @Value("${url}")
        volatile String url;

        @Value("${max-size}")
        volatile int size;

        @Value("${retries:3}")
        volatile int retries;
    }

    static class OwnFile extends Values {
        @Bean
        static PropertySourcesPlaceholderConfigurer configurer() {
            return withFile(new PropertySourcesPlaceholderConfigurer());
        }
    }

    static class LocalOverride extends Values {
        @Bean
        static PropertySourcesPlaceholderConfigurer configurer() {
            PropertySourcesPlaceholderConfigurer configurer = withFile(new PropertySourcesPlaceholderConfigurer());
            configurer.setLocalOverride(true);
            return configurer;
        }
    }

    static class Old extends Values {
        @Bean
        @SuppressWarnings({"deprecation", "removal"})
        static PlaceholderConfigurerSupport old() {
            PlaceholderConfigurerSupport configurer =
                    withFile(new org.springframework.beans.factory.config.PropertyPlaceholderConfigurer());
            configurer.setIgnoreUnresolvablePlaceholders(true);
            configurer.setOrder(0);
            return configurer;
        }

        @Bean
        static PropertySourcesPlaceholderConfigurer ofBoot() {
            return new PropertySourcesPlaceholderConfigurer();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldHaveEachChangeInEffectOrReportIt(boolean isExact) {
        for (Class<? extends Values> beans : List.of(OwnFile.class, LocalOverride.class, Old.class)) {
            try (ConfigurableApplicationContext context =
                    Application.with(beans, Map.of("host", "a"), Map.of(), "--confab.exact-values=" + isExact)) {
                Values values = context.getBean(beans);
                assertThat(rejected(context)).isEmpty();

                write(context, Map.of("host", "b", "maxSize", "2", "retries", "4"));

                assertThat(values.url).as("%s", beans).isEqualTo("http://b/api");
                assertThat(rejected(context).contains("maxSize"))
                        .as("%s", beans)
                        .isEqualTo(values.size != 2);
                assertThat(rejected(context).contains("retries"))
                        .as("%s", beans)
                        .isEqualTo(values.retries != 4);
                assertThat(values.size).isEqualTo(beans == OwnFile.class ? 2 : 1);
                context.getBean(Confab.class)
                        .map(Application.NAMESPACE)
                        .remove("retries")
                        .join();
                write(context, Map.of("maxSize", "1"));
                assertThat(rejected(context)).isEmpty();
            }
        }
    }

    private static List<String> rejected(ConfigurableApplicationContext context) {
        return context.getBean(Confab.class).status().rejectedValues().stream()
                .map(rejection -> rejection.key())
                .toList();
    }

    private static <T extends PlaceholderConfigurerSupport> T withFile(T configurer) {
        Properties file = new Properties();
        file.putAll(Map.of("url", "http://${host}/api", "max-size", "1"));
        configurer.setProperties(file);
        return configurer;
    }
}
