package dev.confab.internal.spring.start;

import dev.confab.internal.spring.source.SpringLog;
import java.util.List;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.ConfigurableEnvironment;

/** Which node an application gets. A test or a build reaches a cluster only if it asks to. */
public enum NodeMode {
    NONE,
    /** In memory and without initial values, which would decide the conditions of the application that is being built. */
    EMPTY,
    IN_MEMORY,
    REAL,
    /** Reads through the URL in {@code confab.client.url}. */
    CLIENT;

    /** Throws an {@link IllegalStateException} if the application asks for a node and cannot have one. */
    public static NodeMode of(ConfigurableEnvironment environment) {
        Binder properties = Binder.get(environment);
        if (!environment.containsProperty("confab.namespace")
                || !properties.bind("confab.enabled", Boolean.class).orElse(true)
                || environment.getProperty("confab.namespace", "").isBlank()) {
            return NONE;
        }
        BootVersion.require();
        if (isProcessingAheadOfTime()) {
            return TestContexts.isMarked(environment) ? IN_MEMORY : EMPTY;
        }
        boolean isInMemory = isInMemory(environment);
        if (isOnRefresh(DefaultLifecycleProcessor.CHECKPOINT_PROPERTY_NAME)) {
            checkCheckpoint(isInMemory);
        }
        if (isInMemory) {
            return IN_MEMORY;
        }
        List<String> urls = properties
                .bind("confab.client.url", Bindable.listOf(String.class))
                .orElse(List.of());
        return urls.stream().allMatch(String::isBlank) ? REAL : CLIENT;
    }

    /** Whether a node of this application would be in memory, if it had one. */
    static boolean isInMemory(ConfigurableEnvironment environment) {
        return isProcessingAheadOfTime()
                || Binder.get(environment)
                        .bind("confab.in-memory", Boolean.class)
                        .orElse(TestContexts.isMarked(environment) || isTraining());
    }

    boolean reachesCluster() {
        return this == REAL || this == CLIENT;
    }

    public static boolean isProcessingAheadOfTime() {
        return Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING);
    }

    /** Whether this run makes an archive for class data sharing, or an AOT cache. */
    static boolean isTraining() {
        return isOnRefresh(DefaultLifecycleProcessor.EXIT_PROPERTY_NAME);
    }

    private static void checkCheckpoint(boolean isInMemory) {
        if (!isInMemory) {
            throw new IllegalStateException(
                    "spring.context.checkpoint=onRefresh is not supported: all restored processes"
                            + " would have the identity of one node; use class data sharing with spring.context.exit=onRefresh"
                            + " instead, or run without Confab with confab.enabled=false");
        }
        SpringLog.of(NodeMode.class)
                .warn(
                        "processes that are restored from this checkpoint keep the node in memory, and never join a cluster");
    }

    /** Spring reads these from system properties and {@code spring.properties}, not from the environment. */
    private static boolean isOnRefresh(String property) {
        return DefaultLifecycleProcessor.ON_REFRESH_VALUE.equalsIgnoreCase(SpringProperties.getProperty(property));
    }
}
