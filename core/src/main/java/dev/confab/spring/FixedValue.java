package dev.confab.spring;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Properties that a bean has read once, and reads again only at the next start. Immutable.
 *
 * @param start the properties when the bean was made
 */
record FixedValue(String bean, PropertyReader reader, PropertySnapshot start) {

    /** For each bean the keys of Confab because of which a start would give it something else now. */
    static SortedMap<String, SortedSet<String>> outdated(Collection<FixedValue> all, PropertySnapshot now) {
        SortedMap<String, SortedSet<String>> keysByBean = new TreeMap<>();
        Map<PropertySnapshot, List<FixedValue>> byStart =
                all.stream().collect(Collectors.groupingBy(FixedValue::start));
        byStart.forEach((start, values) -> {
            ChangedProperties changed = ChangedProperties.of(now.keysChangedSince(start), now);
            for (FixedValue value : values) {
                value.outdatedKeys(changed)
                        .forEach(key -> keysByBean
                                .computeIfAbsent(value.bean(), first -> new TreeSet<>())
                                .add(key));
            }
        });
        return keysByBean;
    }

    private Set<String> outdatedKeys(ChangedProperties sinceStart) {
        if (!reader.isTouchedBy(sinceStart)) {
            return Set.of();
        }
        PropertySnapshot now = sinceStart.snapshot();
        Predicate<ConfigurationPropertyName> isOutdated =
                reader.reads(now).and(name -> reader.differs(name, start, now));
        return sinceStart.keysThat(one -> one.names().stream().anyMatch(isOutdated));
    }
}
