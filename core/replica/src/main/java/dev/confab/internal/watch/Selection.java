package dev.confab.internal.watch;

import dev.confab.internal.state.Namespace;
import dev.confab.model.VersionedValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.function.BiConsumer;

/** Which keys of a namespace are watched. Immutable. */
public sealed interface Selection {

    boolean matches(String key);

    default boolean matchesAny(Set<String> keys) {
        return !keys.isEmpty() && keys.stream().anyMatch(this::matches);
    }

    /** Returns those of the entries whose keys match, in order. */
    <V> List<V> of(NavigableMap<String, V> entries);

    /** Calls the action with each matching key that has a value, in no particular order. */
    void forEach(Namespace values, BiConsumer<String, VersionedValue> action);

    record Key(String key) implements Selection {
        @Override
        public boolean matchesAny(Set<String> keys) {
            return keys.contains(key);
        }

        @Override
        public boolean matches(String other) {
            return key.equals(other);
        }

        @Override
        public <V> List<V> of(NavigableMap<String, V> entries) {
            V entry = entries.get(key);
            return entry == null ? List.of() : List.of(entry);
        }

        @Override
        public void forEach(Namespace values, BiConsumer<String, VersionedValue> action) {
            values.get(key).ifPresent(value -> action.accept(key, value));
        }

        @Override
        public String toString() {
            return "key " + key;
        }
    }

    record Prefix(String prefix) implements Selection {
        @Override
        public boolean matches(String key) {
            return key.startsWith(prefix);
        }

        @Override
        public <V> List<V> of(NavigableMap<String, V> entries) {
            List<V> matching = new ArrayList<>();
            for (Map.Entry<String, V> entry : entries.tailMap(prefix, true).entrySet()) {
                if (!matches(entry.getKey())) {
                    break;
                }
                matching.add(entry.getValue());
            }
            return matching;
        }

        @Override
        public void forEach(Namespace values, BiConsumer<String, VersionedValue> action) {
            values.values().forEachWithPrefix(prefix, action);
        }

        @Override
        public String toString() {
            return prefix.isEmpty() ? "every key" : "keys that begin with " + prefix;
        }
    }
}
