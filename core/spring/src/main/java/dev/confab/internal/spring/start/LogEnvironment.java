package dev.confab.internal.spring.start;

import dev.confab.internal.spring.source.BindFailure;
import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.internal.spring.source.OwnEnvironment;
import dev.confab.sealing.SealedException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The environment from which the log is set up again. It has all sources but Confab, and gives Confab's values only to the readers that
 * {@link LogLookups} admits. The logging system keeps it, for reloads and for lookups at each event. Thread-safe.
 */
final class LogEnvironment extends OwnEnvironment {

    private final ConfigurableEnvironment application;
    private final Set<ConfigurationPropertyName> asked = ConcurrentHashMap.newKeySet();
    private final Map<ConfigurationPropertyName, String> refusals = new ConcurrentHashMap<>();
    private volatile boolean isRecording = true;

    /**
     * What a setup has asked for.
     *
     * @param refusals why it did not get some of them
     */
    record Lookups(Set<ConfigurationPropertyName> names, Map<ConfigurationPropertyName, String> refusals) {}

    LogEnvironment(ConfigurableEnvironment application) {
        super(application);
        this.application = application;
    }

    /** Later lookups are not recorded, since Log4j2 can take their names from log events. */
    Lookups endRecording() {
        isRecording = false;
        return new Lookups(Set.copyOf(asked), Map.copyOf(refusals));
    }

    @Override
    public @Nullable String getProperty(String key) {
        boolean isAdmitted = StackWalker.getInstance()
                .walk(callers -> callers.dropWhile(
                                caller -> caller.getClassName().equals(LogEnvironment.class.getName()))
                        .limit(1)
                        .anyMatch(LogLookups::isAdmitted));
        return isAdmitted ? withConfab(key) : super.getProperty(key);
    }

    @Override
    public String getProperty(String key, String defaultValue) {
        String value = getProperty(key);
        return value == null ? defaultValue : value;
    }

    /** Throws nothing because of a stored value: logging systems would swallow the exception, or print the value. */
    private @Nullable String withConfab(String key) {
        if (isRecording) {
            asked.add(ChangedProperties.nameOf(key));
        }
        String value;
        try {
            value = application.getProperty(key);
        } catch (RuntimeException e) {
            SealedException sealed = BindFailure.cause(e, SealedException.class);
            return refuse(
                    key,
                    sealed == null ? "a placeholder in it cannot be resolved" : Objects.toString(sealed.getMessage()));
        }
        return value != null && value.contains("${") && !value.equals(super.getProperty(key))
                ? refuse(key, "it has an escaped ${, which the logging system would evaluate")
                : value;
    }

    private @Nullable String refuse(String key, String reason) {
        if (isRecording) {
            refusals.put(ChangedProperties.nameOf(key), reason);
        }
        return super.getProperty(key);
    }
}
