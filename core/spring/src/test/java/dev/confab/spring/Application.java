package dev.confab.spring;

import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs Spring Boot applications without a web server and a banner. */
final class Application {

    private Application() {}

    /** Starts an application of those beans, with its node in memory. */
    static ConfigurableApplicationContext inMemory(Class<?> beans, String... arguments) {
        List<String> all = new ArrayList<>(List.of("--confab.namespace=test/shop/orders", "--confab.in-memory=true"));
        all.addAll(List.of(arguments));
        return run(beans, all.toArray(String[]::new));
    }

    static ConfigurableApplicationContext run(Class<?> beans, String... arguments) {
        return of(beans).run(arguments);
    }

    static SpringApplication of(Class<?> beans) {
        SpringApplication application = new SpringApplication(beans);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setBannerMode(Banner.Mode.OFF);
        application.setLogStartupInfo(false);
        return application;
    }
}
