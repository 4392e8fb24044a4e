package dev.confab.internal.replica;

import dev.confab.internal.state.Namespace;
import dev.confab.model.VersionedValue;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Keys and values that count in this process only, above what is agreed on. Immutable; equal by what it holds. */
public final class LocalLayer {

    private final Map<String, String> values;
    private final @Nullable VariableNames variables;
    private final Map<String, List<String>> keysOfVariables;
    private final Map<String, Hider> origins;
    private final Namespace namespace;

    /** @param areVariables whether they are environment variables, which name keys less exactly and may be there without a value */
    public LocalLayer(Map<String, String> values, boolean areVariables) {
        this(values, areVariables, Map.of());
    }

    /** @param origins the variable or system property from which a key comes; no part of its equality */
    public LocalLayer(Map<String, String> values, boolean areVariables, Map<String, Hider> origins) {
        this(Map.copyOf(values), areVariables ? new VariableNames(values.keySet()) : null, Map.of(), origins, values);
    }

    private LocalLayer(
            Map<String, String> values,
            @Nullable VariableNames variables,
            Map<String, List<String>> keysOfVariables,
            Map<String, Hider> origins,
            Map<String, String> byKey) {
        this.values = values;
        this.variables = variables;
        this.keysOfVariables = keysOfVariables;
        this.origins = Map.copyOf(origins);
        Map<String, VersionedValue> unversioned = new HashMap<>();
        byKey.forEach((key, text) -> unversioned.put(key, new VersionedValue(text, 0, 0)));
        this.namespace = Namespace.of(unversioned);
    }

    public boolean areVariables() {
        return variables != null;
    }

    /**
     * Returns this layer with its variables under the stored keys that they mean. Not for a layer that was made so.
     *
     * @param layers the stored keys, the highest layer first
     */
    public LocalLayer spelledLike(List<? extends Collection<String>> layers) {
        if (variables == null) {
            return this;
        }
        Map<String, List<String>> keys = new HashMap<>();
        Map<String, String> byKey = new HashMap<>();
        Map<String, Hider> keyOrigins = new HashMap<>();
        variables.spelledLike(layers).forEach((variable, meant) -> {
            // Of two variables for one key, the second keeps its own name, so that a setting can report both.
            keys.put(variable, meant.stream().anyMatch(byKey::containsKey) ? List.of(variable) : meant);
            for (String key : Objects.requireNonNull(keys.get(variable))) {
                byKey.putIfAbsent(key, Objects.requireNonNull(values.get(variable)));
                keyOrigins.putIfAbsent(key, originOf(variable));
            }
        });
        return new LocalLayer(values, variables, keys, keyOrigins, byKey);
    }

    /** Whether a variable may be spelled otherwise if that stored key comes or goes. */
    boolean dependsOn(String key) {
        return variables != null && variables.concern(key);
    }

    /** Adds a key of each variable that means that key or else one below it, unless one of its keys was found already. */
    void addVariables(String key, boolean isBelow, Namespace counting, List<String> found) {
        List<String> meaning = variables == null ? List.of() : variables.of(key, isBelow);
        Set<String> known = meaning.isEmpty() ? Set.of() : new HashSet<>(found);
        for (String variable : meaning) {
            List<String> keys = keysOfVariables.getOrDefault(variable, List.of());
            if (Collections.disjoint(known, keys)) {
                keys.stream()
                        .filter(one -> supplies(one, counting) && VariableNames.endOf(one, key) >= 0)
                        .findFirst()
                        .ifPresent(found::add);
            }
        }
    }

    /** Whether its value of that key is the one that counts. */
    boolean supplies(String key, Namespace counting) {
        VersionedValue own = namespace.lookup(key);
        return own != null && own.equals(counting.lookup(key));
    }

    /** Names one of its keys as the user has set it. */
    public Hider originOf(String key) {
        return origins.getOrDefault(key, new Hider(Hider.Kind.OVERRIDE, key));
    }

    /** Its keys and values; no commit wrote them, so they have no version. */
    public Namespace namespace() {
        return namespace;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LocalLayer that && areVariables() == that.areVariables() && values.equals(that.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    /** The keys; values stay out of logs. */
    @Override
    public String toString() {
        return new TreeSet<>(values.keySet()).toString();
    }
}
