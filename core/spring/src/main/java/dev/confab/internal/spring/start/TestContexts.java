package dev.confab.internal.spring.start;

import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.builder.ParentContextApplicationContextInitializer;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Recognizes and marks the application contexts of Spring's test framework, without needing it on the class path. */
public final class TestContexts {

    /** An empty property source, which the contexts below that of a test inherit. */
    private static final String MARK = "confabTest";

    /** The property that each {@code @SpringBootTest} sets. */
    private static final String SPRING_BOOT_TEST =
            "org.springframework.boot.test.context.SpringBootTestContextBootstrapper";

    private TestContexts() {}

    /** Whether the application that the calling thread starts is that of a test, or below it. */
    public static boolean isTest(SpringApplication application, ConfigurableEnvironment environment) {
        return isMarked(environment)
                || isSpringBootTest(environment)
                || StackWalker.getInstance().walk(frames -> frames.anyMatch(TestContexts::isLoadingContext))
                || hasMarkedParent(application);
    }

    public static boolean isSpringBootTest(ConfigurableEnvironment environment) {
        return environment.containsProperty(SPRING_BOOT_TEST);
    }

    public static void mark(ConfigurableEnvironment environment) {
        environment.getPropertySources().addLast(new MapPropertySource(MARK, Map.of()));
    }

    static boolean isMarked(ConfigurableEnvironment environment) {
        return environment.getPropertySources().contains(MARK);
    }

    /** A test can replace its bootstrapper, its loader and its customizers, but every context is loaded through the cache. */
    private static boolean isLoadingContext(StackWalker.StackFrame frame) {
        return frame.getClassName().startsWith("org.springframework.test.context.cache.")
                || frame.getClassName().equals("org.springframework.boot.test.context.SpringBootContextLoader");
    }

    /** The initializer shows its parent only by setting it. */
    private static boolean hasMarkedParent(SpringApplication application) {
        for (Object initializer : application.getInitializers()) {
            if (initializer instanceof ParentContextApplicationContextInitializer setsParent) {
                GenericApplicationContext probe = new GenericApplicationContext();
                setsParent.initialize(probe);
                return isMarked(probe.getEnvironment());
            }
        }
        return false;
    }
}
