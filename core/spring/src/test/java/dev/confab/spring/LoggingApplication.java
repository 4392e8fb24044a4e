package dev.confab.spring;

import dev.confab.Confab;
import dev.confab.internal.spring.start.TestContexts;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.logging.LogFile;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;

/** The process of {@link LogSetupTest}: logs, changes some keys, and starts a second application beside the first. */
@ImportAutoConfiguration(LiveAutoConfiguration.class)
final class LoggingApplication {

    private LoggingApplication() {}

    public static void main(String[] arguments) {
        try (ConfigurableApplicationContext context = application(arguments).run(arguments)) {
            Logger log = LoggerFactory.getLogger("shop");
            log.info(
                    "started with file {}",
                    context.getBeanProvider(LogFile.class).getIfAvailable());
            LoggerFactory.getLogger("stored").debug("level of Confab");
            LoggerFactory.getLogger("own").debug("level of the application");

            Application.write(
                    context, Map.of("shared.host", "logs-2", "collector.us", "west", "logging.file.name", "new.log"));
            log.info(
                    "pending: {}",
                    context.getBean(Confab.class).pendingRestarts().join().keys());

            application(arguments).run(arguments).close();
            log.info("after the second application");
        }
    }

    private static SpringApplication application(String[] arguments) {
        SpringApplication application = Application.of(LoggingApplication.class);
        if (Stream.of(arguments).anyMatch("--as-test"::equals)) {
            StandardEnvironment environment = new StandardEnvironment();
            TestContexts.mark(environment);
            application.setEnvironment(environment);
        }
        return application;
    }
}
