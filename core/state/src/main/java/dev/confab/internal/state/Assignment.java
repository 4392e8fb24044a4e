package dev.confab.internal.state;

import dev.confab.model.ImportMode;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a namespace is to hold. Immutable.
 *
 * @param values by key; null where the key is not to exist
 */
public record Assignment(String namespace, ImportMode mode, SortedMap<String, @Nullable String> values) {
    public Assignment {
        NameRules.requireNamespace(namespace);
        Objects.requireNonNull(mode, "mode");
        values.forEach((key, value) -> {
            NameRules.requireKey(key);
            if (value != null) {
                NameRules.requireText(value, "the value of " + key);
            }
        });
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    /**
     * Returns what lays these values over those that are present: of a list, and of a key in another spelling, nothing old stays; see
     * {@link KeyGroups}. Only right while the namespace is as it was looked at.
     *
     * @throws IllegalArgumentException if the values have later elements of a list that is present, and not its first
     */
    public static Assignment merge(String namespace, Namespace present, Map<String, String> values) {
        SortedMap<String, @Nullable String> all = new TreeMap<>(values);
        KeyGroups.replaced(values.keySet(), present.keys()).forEach(key -> all.put(key, null));
        return new Assignment(namespace, ImportMode.MERGE, all);
    }
}
