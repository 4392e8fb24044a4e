package dev.confab.internal.replica;

import dev.confab.internal.state.KeyGroups;
import dev.confab.internal.state.Namespace;
import dev.confab.model.VersionedValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the keys that a name means, in any spelling and also as variables. Reads, settings and listeners of layers all ask here. Immutable.
 *
 * @param values what counts in the layers
 * @param overrides what the process overrides, the highest first
 */
public record LayeredKeys(Namespace values, List<LocalLayer> overrides) {

    /** Returns the keys that mean that one: more than one if a layer has it in several spellings. */
    public List<String> spellings(String key) {
        List<String> found = new ArrayList<>(values.spellings(KeyGroups.uniform(key)));
        found.removeIf(other -> !KeyGroups.haveSameNumbers(key, other));
        overrides.forEach(layer -> layer.addVariables(key, false, values, found));
        return found;
    }

    /** Returns the keys below that one; all for an empty one. */
    public List<String> below(String key) {
        String uniform = KeyGroups.uniform(key);
        List<String> found = new ArrayList<>();
        for (String prefix : key.isEmpty() ? List.of("") : List.of(uniform + ".", uniform + "[")) {
            values.keysLike(prefix).values().forEach(found::addAll);
        }
        found.removeIf(other -> !KeyGroups.haveSameNumbers(key, other));
        overrides.forEach(layer -> layer.addVariables(key, true, values, found));
        return found;
    }

    /** Returns the key that supplies the value of that one; null if there is none, or several and none of them in that spelling. */
    public @Nullable String supplier(String key) {
        if (values.value(key) != null) {
            return key;
        }
        List<String> found = spellings(key);
        for (LocalLayer layer : overrides) {
            if (found.size() > 1 && found.stream().anyMatch(one -> layer.supplies(one, values))) {
                found.removeIf(one -> !layer.supplies(one, values));
            }
        }
        return found.size() == 1 ? found.get(0) : null;
    }

    /** Returns the value of the {@link #supplier}. */
    public @Nullable VersionedValue lookup(String key) {
        String supplier = supplier(key);
        return supplier == null ? null : values.lookup(supplier);
    }
}
