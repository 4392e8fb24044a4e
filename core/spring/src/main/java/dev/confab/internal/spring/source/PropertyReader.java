package dev.confab.internal.spring.source;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Something of a bean that reads properties, as far as its declaration shows. Immutable; runs no code of the application. */
public interface PropertyReader {

    /** Returns a test of whether a change of a key of Confab reaches one of these readers. */
    static Predicate<String> reaches(Stream<PropertyReader> readers, PropertySnapshot properties) {
        Predicate<ConfigurationPropertyName> isRead = anyReads(readers, properties);
        return key -> {
            ConfigurationPropertyName name = ChangedProperties.nameOf(key);
            return !properties.isHidden(name)
                    && properties.withReferrers(List.of(name)).stream().anyMatch(isRead);
        };
    }

    /** Returns a test of whether one of these readers {@link #reads} a property. All expressions together cost it one lookup. */
    static Predicate<ConfigurationPropertyName> anyReads(Stream<PropertyReader> readers, PropertySnapshot properties) {
        Set<ConfigurationPropertyName> named = new HashSet<>();
        List<Predicate<ConfigurationPropertyName>> tests = new ArrayList<>();
        readers.distinct().forEach(reader -> {
            if (reader instanceof ValueExpression expression) {
                named.addAll(expression.names(properties));
            } else {
                tests.add(reader.reads(properties));
            }
        });
        return name -> named.contains(name) || tests.stream().anyMatch(test -> test.test(name));
    }

    /** Returns a test of whether it reads a property itself, not by way of a placeholder in another. */
    Predicate<ConfigurationPropertyName> reads(PropertySnapshot properties);

    default boolean isTouchedBy(ChangedProperties changed) {
        return changed.names().stream().anyMatch(reads(changed.snapshot()));
    }

    /** Whether it would get something else now than before, because of that property, which it reads. */
    default boolean differs(ConfigurationPropertyName name, PropertySnapshot before, PropertySnapshot now) {
        return !Objects.equals(before.value(name), now.value(name))
                || !before.listOf(name).equals(now.listOf(name));
    }
}
