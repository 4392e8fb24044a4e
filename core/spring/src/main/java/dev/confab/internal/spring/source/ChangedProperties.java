package dev.confab.internal.spring.source;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.PropertySources;

/**
 * Which properties have another value: those that changed, and those of all sources that refer to one of them with a placeholder. Names
 * are compared as Spring Boot does, so {@code max-size} is {@code maxSize}. Immutable.
 */
public final class ChangedProperties {

    private final Set<String> keys;
    private final Set<ConfigurationPropertyName> names;
    private final Set<ConfigurationPropertyName> parents = new HashSet<>();
    private final PropertySnapshot snapshot;

    private ChangedProperties(Set<String> keys, Set<ConfigurationPropertyName> names, PropertySnapshot snapshot) {
        this.keys = keys;
        this.names = names;
        this.snapshot = snapshot;
        for (ConfigurationPropertyName name : names) {
            int length = name.getNumberOfElements() - 1;
            while (length >= 0 && parents.add(name.chop(length))) {
                length--;
            }
        }
    }

    /** Takes all sources that the application reads, the changed ones among them. */
    public static ChangedProperties of(Collection<String> changed, PropertySources sources) {
        return of(changed, new PropertySnapshot(sources));
    }

    public static ChangedProperties of(Collection<String> changed, PropertySnapshot snapshot) {
        return new ChangedProperties(
                Set.copyOf(changed),
                snapshot.withReferrers(
                        changed.stream().map(ChangedProperties::nameOf).toList()),
                snapshot);
    }

    /** These and earlier ones. */
    public ChangedProperties and(ChangedProperties earlier) {
        return new ChangedProperties(union(keys, earlier.keys), union(names, earlier.names), snapshot);
    }

    /** The properties after the change. */
    public PropertySnapshot snapshot() {
        return snapshot;
    }

    /** The changed keys, spelled as in the layers, that pass the test each on its own. */
    public Set<String> keysThat(Predicate<ChangedProperties> test) {
        return keys.stream().filter(key -> test.test(of(Set.of(key), snapshot))).collect(Collectors.toSet());
    }

    /** Whether that property changed, or one below it. */
    public boolean isTouched(ConfigurationPropertyName name) {
        return names.contains(name) || parents.contains(name);
    }

    /** The names that are {@linkplain #isTouched touched}. */
    public Set<ConfigurationPropertyName> touched() {
        return union(names, parents);
    }

    /** Whether that property itself changed, as one text. */
    public boolean contains(ConfigurationPropertyName name) {
        return names.contains(name);
    }

    /** Whether an item of the list of that name changed. */
    boolean containsItemOf(ConfigurationPropertyName list) {
        return parents.contains(list)
                && names.stream()
                        .anyMatch(name -> list.isAncestorOf(name) && name.isNumericIndex(list.getNumberOfElements()));
    }

    public Set<ConfigurationPropertyName> names() {
        return Collections.unmodifiableSet(names);
    }

    /** Whether a placeholder in the text refers to a changed property. */
    public boolean isMentionedIn(String text) {
        return snapshot.namesIn(text).stream().anyMatch(names::contains);
    }

    /** The names, sorted, without values. */
    @Override
    public String toString() {
        return String.join(", ", names.stream().map(Object::toString).sorted().toList());
    }

    public static ConfigurationPropertyName nameOf(String name) {
        try {
            return ConfigurationPropertyName.adapt(name, '.');
        } catch (RuntimeException e) { // no name of a property: Boot does not bind it either
            return ConfigurationPropertyName.EMPTY;
        }
    }

    private static <T> Set<T> union(Set<T> one, Set<T> other) {
        Set<T> both = new HashSet<>(one);
        both.addAll(other);
        return both;
    }
}
