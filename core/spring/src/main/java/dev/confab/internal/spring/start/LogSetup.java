package dev.confab.internal.spring.start;

import dev.confab.internal.framework.Culprits;
import dev.confab.internal.settings.BeanRejections;
import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.internal.spring.source.ConfabPropertySource;
import dev.confab.internal.spring.source.LogProperties;
import dev.confab.internal.spring.source.OwnEnvironment;
import dev.confab.internal.spring.source.PropertyReader;
import dev.confab.internal.spring.source.PropertySnapshot;
import dev.confab.internal.spring.source.SpringLog;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.Log;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Brings stored values to the log, which Spring Boot has set up before there was a node. With {@value LogProperties#OPTION} it sets the
 * log up again; otherwise it names the keys that the log has missed. Confined to the thread that starts the application.
 */
public final class LogSetup {

    private static final Log LOG = SpringLog.of(LogSetup.class);

    private final SpringApplication application;
    private final ConfigurableEnvironment environment;
    private final LogLookups first;
    private @Nullable LogProperties taken;

    /** Call it as soon as Boot has set up the log. */
    public LogSetup(SpringApplication application, ConfigurableEnvironment environment) {
        this.application = application;
        this.environment = environment;
        this.first = LogLookups.takeFrom(environment);
    }

    /** Throws an {@link IllegalStateException} that names the keys if the log cannot take their values. */
    public void apply(RunningNode node) {
        ConfabPropertySource source = node.properties();
        if (!new OwnEnvironment(environment).flag(LogProperties.OPTION).orElse(false)) {
            warnOfMissedKeys(
                    source,
                    "set " + LogProperties.OPTION + "=true, which lets their writers configure the log, or move them to"
                            + " application.yml");
            return;
        }
        BootLogging boot = new BootLogging(application);
        if (first.hasSeenSetup() || boot.isSetUpByEachApplication()) {
            taken = source.at(source.values(), () -> setUpAgain(boot, node));
        } else {
            warnOfMissedKeys(source, LogProperties.OPTION + " works only for the first application of a JVM");
        }
    }

    /** Lets the context report a change of what the log has taken as a pending restart. */
    public void addTo(ConfigurableApplicationContext context) {
        if (taken != null) {
            context.getBeanFactory().registerSingleton(LogProperties.BEAN_NAME, taken);
        }
    }

    private LogProperties setUpAgain(BootLogging boot, RunningNode node) {
        PropertySnapshot properties = new PropertySnapshot(environment.getPropertySources());
        LogEnvironment admitting = new LogEnvironment(environment);
        try {
            boot.setUp(admitting);
        } catch (RuntimeException e) { // Boot has printed it, and it may quote a secret
            List<String> keys = storedKeys(admitting.endRecording().names(), properties);
            throw fail(boot, node, keys, "the logging system failed, and has written why to standard error");
        }
        LogEnvironment.Lookups second = admitting.endRecording();
        if (!second.refusals().isEmpty()) {
            Map.Entry<ConfigurationPropertyName, String> refusal = new TreeMap<>(second.refusals()).firstEntry();
            throw fail(boot, node, storedKeys(Set.of(refusal.getKey()), properties), refusal.getValue());
        }
        return new LogProperties(second.names(), properties);
    }

    /** Restores the first setup, since Boot reports a failed start in the log. */
    private IllegalStateException fail(BootLogging boot, RunningNode node, List<String> keys, String reason) {
        boot.setUp(new OwnEnvironment(environment));
        ConfabPropertySource source = node.properties();
        source.beans().failRollouts(keys, "its log cannot take " + BeanRejections.listed(keys) + ": " + reason);
        Culprits culprits = new Culprits(node.confab(), source.getSource(), source.values(), keys);
        String undo = culprits.undo();
        return new IllegalStateException(Escapes.line("the log cannot take " + culprits.describe() + ": " + reason)
                + "\nWrite a good value, or start with --" + LogProperties.OPTION + "=false."
                + (undo.isEmpty() ? "" : " To undo the change:" + undo));
    }

    private static List<String> storedKeys(Set<ConfigurationPropertyName> names, PropertySnapshot properties) {
        return properties.keys().stream()
                .filter(PropertyReader.reaches(Stream.of(new LogProperties(names, properties)), properties))
                .toList();
    }

    /** Now, and whenever one is written. */
    private void warnOfMissedKeys(ConfabPropertySource source, String advice) {
        Set<ConfigurationPropertyName> names = first.names();
        Consumer<Collection<String>> warn = keys -> {
            List<String> asked = keys.stream()
                    .filter(key -> names.contains(ChangedProperties.nameOf(key)))
                    .sorted()
                    .toList();
            List<String> missed = asked.isEmpty() ? asked : effective(asked);
            if (!missed.isEmpty()) {
                LOG.warn(
                        "the log is set up before Confab starts, so it ignores the stored values of {}, also after a restart; {}",
                        BeanRejections.listed(missed),
                        advice);
            }
        };
        source.listen(warn::accept);
        warn.accept(List.of(source.getPropertyNames()));
    }

    /** Without those that were removed, or that a higher source hides. */
    private List<String> effective(List<String> keys) {
        PropertySnapshot properties = new PropertySnapshot(environment.getPropertySources());
        return keys.stream()
                .filter(key -> properties.isTextOfConfab(ChangedProperties.nameOf(key)))
                .toList();
    }
}
