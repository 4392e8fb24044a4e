package dev.confab.internal.spring.start;

import dev.confab.internal.spring.source.ChangedProperties;
import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * An empty property source that records which properties are looked up for the log's path and for the application's logging file.
 * Watching the lookups, unlike parsing the file, is right for every format, included file and profile. Thread-safe.
 */
public final class LogLookups extends PropertySource<Object> {

    private static final String NAME = "confabLogLookups";

    /** They read {@code logging.file.name} and {@code .path}, {@code <springProperty>}, and <code>${spring:...}</code>. */
    private static final Set<String> ADMITTED_READERS = Set.of(
            "org.springframework.boot.logging.LogFile",
            "org.springframework.boot.logging.logback.SpringPropertyModelHandler",
            "org.springframework.boot.logging.log4j2.SpringEnvironmentLookup");

    private final Set<ConfigurationPropertyName> names = ConcurrentHashMap.newKeySet();
    private volatile boolean hasSeenSetup;

    private LogLookups() {
        super(NAME);
    }

    public static void record(ConfigurableEnvironment environment) {
        environment.getPropertySources().addFirst(new LogLookups());
    }

    /** Ends the recording. */
    static LogLookups takeFrom(ConfigurableEnvironment environment) {
        return environment.getPropertySources().remove(NAME) instanceof LogLookups lookups ? lookups : new LogLookups();
    }

    /** Whether that code may get values of Confab. The rest of the logging system loads the classes and files that properties name. */
    static boolean isAdmitted(StackFrame caller) {
        return ADMITTED_READERS.contains(caller.getClassName());
    }

    /** Includes those that the placeholders in their values refer to. */
    Set<ConfigurationPropertyName> names() {
        return Set.copyOf(names);
    }

    /** False if Boot has left Logback or Log4j2 as it was, because another application of this JVM had set it up. */
    boolean hasSeenSetup() {
        return hasSeenSetup;
    }

    @Override
    public @Nullable Object getProperty(String key) {
        List<StackFrame> callers = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(Stream::toList);
        if (callers.stream().anyMatch(LogLookups::isAdmitted)) {
            names.add(ChangedProperties.nameOf(key));
        }
        if (callers.stream().anyMatch(LogLookups::isSettingUp)) {
            hasSeenSetup = true;
        }
        return null;
    }

    private static boolean isSettingUp(StackFrame caller) {
        return LoggingSystem.class.isAssignableFrom(caller.getDeclaringClass())
                && caller.getMethodName().equals("initialize");
    }
}
