package dev.confab.internal.spring.update;

import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.internal.spring.source.PropertyReader;
import dev.confab.internal.spring.source.PropertySnapshot;
import dev.confab.internal.state.rollout.RestartMark;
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

    /** One that the bean may have kept, or may read again. */
    static FixedValue possibly(String bean, PropertyReader reader, PropertySnapshot start) {
        return new FixedValue(RestartMark.possibly(bean), reader, start);
    }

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
        dropUncertainDuplicates(keysByBean);
        return keysByBean;
    }

    /** If one bean needs a restart for a key, it does not matter which others may. */
    private static void dropUncertainDuplicates(Map<String, SortedSet<String>> keysByBean) {
        Set<String> certain = keysByBean.entrySet().stream()
                .filter(bean -> RestartMark.isCertain(bean.getKey()))
                .flatMap(bean -> bean.getValue().stream())
                .collect(Collectors.toSet());
        keysByBean.forEach((bean, keys) -> keys.removeIf(key -> !RestartMark.isCertain(bean) && certain.contains(key)));
        keysByBean.values().removeIf(Set::isEmpty);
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
