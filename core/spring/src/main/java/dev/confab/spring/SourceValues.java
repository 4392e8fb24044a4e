package dev.confab.spring;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/**
 * What an application has from the client of another configuration server, ready to be written into a namespace: {@code
 * namespace.importValues(SourceValues.of(environment, "configserver:"), ImportMode.REPLACE)}.
 */
public final class SourceValues {

    private SourceValues() {}

    /**
     * Returns the values of those property sources as they count in that environment: the first source that has a key supplies it, in
     * whatever spelling, and the first that has any of a list supplies all of it. Placeholders stay as they are written.
     *
     * @param sources how the names of the sources begin; {@code /actuator/env} shows them, and the exception too
     * @throws IllegalArgumentException if no source has such a name, or one cannot list its keys
     */
    public static SortedMap<String, String> of(ConfigurableEnvironment environment, String... sources) {
        SortedMap<String, String> values = new TreeMap<>();
        Set<ConfigurationPropertyName> higher = new HashSet<>();
        for (EnumerablePropertySource<?> source : chosen(environment, List.of(sources))) {
            Set<ConfigurationPropertyName> own = new HashSet<>();
            for (String key : source.getPropertyNames()) {
                Object value = source.getProperty(key);
                ConfigurationPropertyName name = withoutIndex(key);
                if (value != null && !higher.contains(name)) {
                    own.add(name);
                    values.put(key, value.toString());
                }
            }
            higher.addAll(own);
        }
        return values;
    }

    private static List<EnumerablePropertySource<?>> chosen(
            ConfigurableEnvironment environment, List<String> beginnings) {
        List<EnumerablePropertySource<?>> chosen = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (PropertySource<?> source : environment.getPropertySources()) {
            names.add(source.getName());
            if (beginnings.stream().anyMatch(source.getName()::startsWith)) {
                chosen.add(requireKeys(source));
            }
        }
        if (chosen.isEmpty()) {
            throw new IllegalArgumentException("a property source should have a name that begins with one of "
                    + beginnings + "; there are " + names);
        }
        return chosen;
    }

    private static EnumerablePropertySource<?> requireKeys(PropertySource<?> source) {
        if (source instanceof EnumerablePropertySource<?> enumerable) {
            return enumerable;
        }
        throw new IllegalArgumentException("the property source " + source.getName() + " cannot list its keys");
    }

    /** The name of a key in Spring's uniform spelling, or of the list that it is an element of. */
    private static ConfigurationPropertyName withoutIndex(String key) {
        ConfigurationPropertyName name = ConfigurationPropertyName.adapt(key, '.');
        for (int i = 0; i < name.getNumberOfElements(); i++) {
            if (name.isNumericIndex(i)) {
                return name.chop(i);
            }
        }
        return name;
    }
}
