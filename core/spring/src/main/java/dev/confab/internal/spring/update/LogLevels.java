package dev.confab.internal.spring.update;

import dev.confab.internal.spring.source.BindFailure;
import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.internal.spring.source.ConfabPropertySource;
import dev.confab.internal.spring.source.PropertyReader;
import dev.confab.internal.spring.source.SpringLog;
import dev.confab.internal.text.Log;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggerGroup;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;

/**
 * Sets the levels of loggers and of groups of loggers when {@code logging.level.*} changes, and only those: others may have been set by
 * hand. One that is removed goes back to what it was before.
 */
final class LogLevels implements Updatable {

    private static final Log LOG = SpringLog.of(LogLevels.class);
    private static final ConfigurationPropertyName LEVEL = ConfigurationPropertyName.of("logging.level");
    private static final ConfigurationPropertyName GROUP = ConfigurationPropertyName.of("logging.group");
    private static final Bindable<Map<String, LogLevel>> LEVELS = Bindable.mapOf(String.class, LogLevel.class);

    private static final String ROOT = LoggingSystem.ROOT_LOGGER_NAME;

    static final PropertyReader READER = properties -> name -> LEVEL.isAncestorOf(name) || GROUP.isAncestorOf(name);

    private final ConfigurableEnvironment environment;
    private final LoggingSystem system;
    private final LoggerGroups groups;
    private final Map<String, List<String>> groupsAtStart = new HashMap<>();
    private final Map<String, Optional<LogLevel>> before = new HashMap<>(); // of each logger that properties have set
    private final List<Failure> failures = new ArrayList<>();
    private Map<String, LogLevel> present = Map.of(); // by logger or group
    private Map<String, LogLevel> presentByLogger = new HashMap<>();

    LogLevels(ConfigurableEnvironment environment, LoggingSystem system, LoggerGroups groups) {
        this.environment = environment;
        this.system = system;
        this.groups = groups;
        groups.forEach(group -> groupsAtStart.put(group.getName(), group.getMembers()));
        adoptLevelsOfBoot();
    }

    /** Boot has set the levels of the other sources before there was a node. What those loggers had before is not known. */
    private void adoptLevelsOfBoot() {
        MutablePropertySources others = new MutablePropertySources(environment.getPropertySources());
        others.remove(ConfabPropertySource.NAME);
        present = new Binder(ConfigurationPropertySources.from(others), new PropertySourcesPlaceholdersResolver(others))
                .bind(LEVEL, LEVELS, new IgnoreErrorsBindHandler())
                .orElse(Map.of());
        for (String name : byLogger().keySet()) {
            if (!name.equals(ROOT)) { // which must have a level
                before.put(name, Optional.empty());
                configuredLevel(name).ifPresent(level -> presentByLogger.put(name, level));
            }
        }
    }

    @Override
    public boolean isTouchedBy(ChangedProperties changed) {
        return changed.isTouched(LEVEL) || changed.isTouched(GROUP);
    }

    @Override
    public boolean update(ChangedProperties changed) {
        failures.clear();
        Binder binder = Binder.get(environment);
        updateGroups(binder);
        present = binder.bind(LEVEL, LEVELS, new LastGoodLevel()).orElse(Map.of());
        Map<String, LogLevel> next = byLogger();
        Set<String> names = new HashSet<>(presentByLogger.keySet());
        names.addAll(next.keySet());
        for (String name : names) {
            if (next.get(name) != presentByLogger.get(name)) {
                trySetLogger(name, next.get(name));
            }
        }
        presentByLogger = next;
        return failures.isEmpty();
    }

    @Override
    public List<Failure> failures() {
        return List.copyOf(failures);
    }

    /** A group cannot be removed, so one that is gone has no members. */
    private void updateGroups(Binder binder) {
        Map<String, List<String>> next = new HashMap<>();
        groups.forEach(group -> next.put(group.getName(), groupsAtStart.getOrDefault(group.getName(), List.of())));
        ResolvableType lists = ResolvableType.forClassWithGenerics(List.class, String.class);
        binder.bind(
                        GROUP,
                        Bindable.<Map<String, List<String>>>of(ResolvableType.forClassWithGenerics(
                                Map.class, ResolvableType.forClass(String.class), lists)))
                .ifBound(next::putAll);
        groups.putAll(next);
    }

    /** A logger's own level counts before that of its group. Groups keep theirs for the actuator. */
    private Map<String, LogLevel> byLogger() {
        Map<String, LogLevel> levels = new HashMap<>();
        new TreeMap<>(present).forEach((name, level) -> {
            LoggerGroup group = groups.get(name);
            if (group != null && group.hasMembers()) {
                group.configureLogLevel(level, (member, same) -> levels.putIfAbsent(loggerName(member), level));
            } else {
                levels.put(loggerName(name), level);
            }
        });
        return levels;
    }

    private static String loggerName(String name) {
        return name.equalsIgnoreCase(ROOT) ? ROOT : name;
    }

    /** A logger that refuses its level must not keep the others from theirs. */
    private void trySetLogger(String name, @Nullable LogLevel level) {
        try {
            setLogger(name, level);
        } catch (RuntimeException e) {
            LOG.warn("logger {} keeps its old level", name, e);
            ConfigurationPropertyName property = LEVEL.append(ChangedProperties.nameOf(name));
            failures.add(new Failure(changed -> changed.contains(property), BindFailure.reason(e)));
        }
    }

    private void setLogger(String name, @Nullable LogLevel level) {
        String logger = name.equals(ROOT) ? null : name;
        if (level == null) {
            system.setLogLevel(
                    logger, before.getOrDefault(name, Optional.empty()).orElse(null));
            before.remove(name);
        } else {
            before.computeIfAbsent(name, this::configuredLevel);
            system.setLogLevel(logger, level);
        }
    }

    /** The JDK's logging and Log4j2 know their root only by the empty name, and Log4j2 reports only its effective level. */
    private Optional<LogLevel> configuredLevel(String logger) {
        return Optional.ofNullable(system.getLoggerConfiguration(logger))
                .map(
                        logger.isEmpty()
                                ? LoggerConfiguration::getEffectiveLevel
                                : LoggerConfiguration::getConfiguredLevel)
                .or(() -> logger.equals(ROOT) ? configuredLevel("") : Optional.empty());
    }

    @Override
    public String toString() {
        return "logging.level";
    }

    /** Goes on with the last good level of a logger if its value is none. */
    private final class LastGoodLevel extends AbstractBindHandler {

        @Override
        public @Nullable Object onFailure(
                ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error) {
            LOG.warn("{} keeps its old value: expected a level", name);
            failures.add(new Failure(changed -> changed.contains(name), "expected a level"));
            return present.entrySet().stream()
                    .filter(logger -> LEVEL.append(ChangedProperties.nameOf(logger.getKey()))
                            .equals(name))
                    .map(Map.Entry::getValue)
                    .findFirst()
                    .orElse(null);
        }
    }
}
