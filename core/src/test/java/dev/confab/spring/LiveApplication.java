package dev.confab.spring;

import dev.confab.Confab;
import dev.confab.model.ImportMode;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The application in which live values are tested. One context serves all its tests; they get its beans as {@code @Autowired}. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({
    LivePropertiesTest.Beans.class,
    LiveTest.Beans.class,
    SetterCallsTest.Beans.class,
    ValueTest.Beans.class,
    ContextBeansTest.Beans.class
})
class LiveApplication {

    static final class Extension implements TestInstancePostProcessor {

        @Override
        public void postProcessTestInstance(Object test, ExtensionContext extension) {
            extension
                    .getRoot()
                    .getStore(Namespace.GLOBAL) // which closes it after the last test
                    .getOrComputeIfAbsent(LiveApplication.class, first -> start(), ConfigurableApplicationContext.class)
                    .getAutowireCapableBeanFactory()
                    .autowireBean(test);
        }
    }

    /** The namespace of the application. */
    record Configured(Confab confab) {

        /** Makes these its only keys, with one commit. Returns when quick updates are done. */
        void become(Map<String, String> values) {
            confab.map("test/live").importValues(values, ImportMode.REPLACE).join();
            confab.awaitListeners(Duration.ofSeconds(10));
        }
    }

    @Bean
    Configured configured(Confab confab) {
        return new Configured(confab);
    }

    private static ConfigurableApplicationContext start() {
        return new SpringApplicationBuilder(LiveApplication.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .properties("app.http.url=${base.url:http://none}/api", "app.http.retries=7")
                .run("--confab.namespace=test/live", "--confab.in-memory=true");
    }
}
