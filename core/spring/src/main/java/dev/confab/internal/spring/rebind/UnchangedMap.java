package dev.confab.internal.spring.rebind;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Recognizes a map of immutable values that Boot would bind from the same texts again, and copies it. Asks the binder's own sources, so it
 * also sees the changes that nobody reports.
 */
final class UnchangedMap {

    private static final Set<Class<?>> PLAIN_MAPS = Set.of(HashMap.class, LinkedHashMap.class, ConcurrentHashMap.class);

    private UnchangedMap() {}

    /** Whether that is such a map: those sources have the keys that it was bound from, in the same order and with the same texts. */
    static boolean is(BoundValue previous, Iterable<ConfigurationPropertySource> sources) {
        if (!isPlainMap(previous) || textOf(previous.name, sources) != null) {
            return false;
        }
        Map<String, ConfigurationPropertyName> names = namesBelow(previous.name, sources);
        return List.copyOf(names.keySet()).equals(List.copyOf(previous.children.keySet()))
                && names.entrySet().stream()
                        .allMatch(name ->
                                Objects.equals(previous.child(name.getKey()).text, textOf(name.getValue(), sources)));
    }

    /**
     * Returns a new map with the previous entries, and as Boot does, also puts them into the existing one. Returns null if that has defaults,
     * or is of a class that may treat them in its own way.
     *
     * @param existing what the getter returned
     */
    static @Nullable Map<?, ?> copy(BoundValue previous, @Nullable Object existing) {
        if (existing == null) {
            return Values.mapLike((Map<?, ?>) Objects.requireNonNull(previous.value), previous.entries());
        }
        if (!(existing instanceof Map<?, ?> map && PLAIN_MAPS.contains(map.getClass()) && map.isEmpty())) {
            return null;
        }
        Values.replaceContents(map, previous.entries());
        return Values.mapLike(map, map);
    }

    private static boolean isPlainMap(BoundValue bound) {
        return bound.value != null
                && PLAIN_MAPS.contains(bound.value.getClass())
                && !bound.children.isEmpty()
                && bound.children.size() == bound.entries().size()
                && bound.entries().entrySet().stream()
                        .allMatch(entry -> isImmutable(entry.getKey())
                                && isPlain(bound.child(bound.childOf(entry.getKey())), entry.getValue()));
    }

    private static boolean isPlain(BoundValue child, @Nullable Object value) {
        return isImmutable(child.text)
                && !child.hasPlaceholder()
                && isImmutable(value)
                && Objects.equals(value, child.value);
    }

    private static boolean isImmutable(@Nullable Object value) {
        return value instanceof String
                || value instanceof Enum
                || value instanceof Duration
                || (value != null && ClassUtils.isPrimitiveWrapper(value.getClass()));
    }

    /** By the key of the map, in the order in which Boot binds them. */
    private static Map<String, ConfigurationPropertyName> namesBelow(
            ConfigurationPropertyName map, Iterable<ConfigurationPropertySource> sources) {
        Map<String, ConfigurationPropertyName> names = new LinkedHashMap<>();
        for (ConfigurationPropertySource source : sources) {
            if (source instanceof IterableConfigurationPropertySource listed) {
                listed.stream()
                        .filter(map::isAncestorOf)
                        .forEach(name -> names.putIfAbsent(RecordingBindHandler.keyOf(name, map), name));
            }
        }
        return names;
    }

    private static @Nullable Object textOf(
            ConfigurationPropertyName name, Iterable<ConfigurationPropertySource> sources) {
        for (ConfigurationPropertySource source : sources) {
            ConfigurationProperty property = source.getConfigurationProperty(name);
            if (property != null) {
                return property.getValue();
            }
        }
        return null;
    }
}
