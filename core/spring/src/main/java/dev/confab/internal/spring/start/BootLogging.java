package dev.confab.internal.spring.start;

import java.lang.reflect.Method;
import java.net.URI;
import java.util.Objects;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.logging.java.JavaLoggingSystem;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Repeats Spring Boot's own setup of the log, so that levels, groups, {@code --debug} and the actuator's log file are as after the first. */
final class BootLogging {

    private static final String LOG4J2 = "org.springframework.boot.logging.log4j2.Log4J2LoggingSystem";

    private final SpringApplication application;
    private final LoggingSystem system;

    BootLogging(SpringApplication application) {
        this.application = application;
        this.system = LoggingSystem.get(application.getClassLoader());
    }

    /** Boot sets up the JDK's logging for each application of a JVM, and the other systems only for the first. */
    boolean isSetUpByEachApplication() {
        return system instanceof JavaLoggingSystem;
    }

    /** Throws what Boot throws if the logging system refuses its configuration. */
    void setUp(ConfigurableEnvironment environment) {
        // Sending the event again would need its constructor, which differs between Boot 3 and 4.
        Method initialize = Objects.requireNonNull(ReflectionUtils.findMethod(
                LoggingApplicationListener.class, "initialize", ConfigurableEnvironment.class, ClassLoader.class));
        ReflectionUtils.makeAccessible(initialize);
        for (Object listener : application.getListeners()) {
            if (listener instanceof LoggingApplicationListener) {
                system.cleanUp();
                if (system.getClass().getName().equals(LOG4J2)) {
                    resetLog4j2(); // after cleanUp, so that it cannot take log4j2.configurationFile from Confab
                }
                system.beforeInitialize();
                ReflectionUtils.invokeMethod(initialize, listener, environment, application.getClassLoader());
            }
        }
    }

    /** Boot 4 takes the file that Log4j2 has loaded for the application's own, even if that is Boot's default without a log file. */
    private void resetLog4j2() {
        ClassLoader loader = application.getClassLoader();
        try {
            Object context = ClassUtils.forName("org.apache.logging.log4j.LogManager", loader)
                    .getMethod("getContext", ClassLoader.class, boolean.class)
                    .invoke(null, loader, false);
            context.getClass().getMethod("setConfigLocation", URI.class).invoke(context, (Object) null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("could not reset Log4j2", e);
        }
    }
}
