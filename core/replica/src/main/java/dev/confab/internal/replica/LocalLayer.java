package dev.confab.internal.replica;

import dev.confab.internal.state.Namespace;
import dev.confab.model.VersionedValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Keys and values that count in this process only, above what is agreed on. Immutable; equal by what it holds. */
public final class LocalLayer {

    private final Map<String, String> values;
    private final @Nullable VariableNames variables;
    private final Map<String, List<String>> keysOfVariables;

    /** For each stored layer, its names that the variables were matched with, and for each of them one key that has it. */
    private final List<Map<String, String>> storedNames;

    private final Map<String, Hider> origins;
    private final Namespace namespace;

    /** @param areVariables whether they are environment variables, which name keys less exactly and may be there without a value */
    public LocalLayer(Map<String, String> values, boolean areVariables) {
        this(values, areVariables, Map.of());
    }

    /** @param origins the variable or system property from which a key comes; no part of its equality */
    public LocalLayer(Map<String, String> values, boolean areVariables, Map<String, Hider> origins) {
        this(
                Map.copyOf(values),
                areVariables ? new VariableNames(values.keySet()) : null,
                Map.of(),
                List.of(),
                origins,
                values);
    }

    private LocalLayer(
            Map<String, String> values,
            @Nullable VariableNames variables,
            Map<String, List<String>> keysOfVariables,
            List<Map<String, String>> storedNames,
            Map<String, Hider> origins,
            Map<String, String> byKey) {
        this.values = values;
        this.variables = variables;
        this.keysOfVariables = keysOfVariables;
        this.storedNames = storedNames;
        this.origins = Map.copyOf(origins);
        Map<String, VersionedValue> unversioned = new HashMap<>();
        byKey.forEach((key, text) -> unversioned.put(key, new VersionedValue(text, 0, 0)));
        this.namespace = Namespace.of(unversioned);
    }

    public boolean areVariables() {
        return variables != null;
    }

    /**
     * Returns this layer with its variables under the stored keys that they mean. Do not call it on its own result.
     *
     * @param layers the stored keys, the highest layer first
     */
    public LocalLayer spelledLike(List<? extends Collection<String>> layers) {
        if (variables == null) {
            return this;
        }
        List<Map<String, String>> names = new ArrayList<>();
        Set<String> stored = new LinkedHashSet<>();
        for (Collection<String> layer : layers) {
            Map<String, String> own = new TreeMap<>();
            layer.forEach(key -> variables.namesIn(key).forEach(name -> own.putIfAbsent(name, key)));
            names.add(own);
            stored.addAll(own.keySet());
        }
        Map<String, List<String>> keys = new HashMap<>();
        Map<String, String> byKey = new HashMap<>();
        Map<String, Hider> keyOrigins = new HashMap<>();
        variables.spelledLike(stored).forEach((variable, meant) -> {
            List<String> free =
                    meant.stream().filter(key -> !byKey.containsKey(key)).toList();
            keys.put(variable, free.isEmpty() ? List.of(variable) : free);
            for (String key : Objects.requireNonNull(keys.get(variable))) {
                byKey.putIfAbsent(key, Objects.requireNonNull(values.get(variable)));
                keyOrigins.putIfAbsent(key, originOf(variable));
            }
        });
        return new LocalLayer(values, variables, keys, names, keyOrigins, byKey);
    }

    /**
     * Whether a variable may be spelled otherwise now that this key has changed.
     *
     * @param namespaces the lowest of the layers that it was spelled like, as they are now
     */
    boolean isOutdatedBy(String key, List<Namespace> namespaces) {
        for (String name : variables == null ? List.<String>of() : variables.namesIn(key)) {
            for (int at = 0; at < namespaces.size(); at++) {
                String witness = storedNames
                        .get(storedNames.size() - namespaces.size() + at)
                        .get(name);
                if (namespaces.get(at).value(key) == null ? key.equals(witness) : witness == null) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Adds a key of each variable that means that key or, if {@code isBelow}, one below it, unless one of its keys was found already. */
    void addVariables(String key, boolean isBelow, Namespace counting, List<String> found) {
        List<String> meaning = variables == null ? List.of() : variables.of(key, isBelow);
        Set<String> known = meaning.isEmpty() ? Set.of() : new HashSet<>(found);
        for (String variable : meaning) {
            List<String> keys = keysOfVariables.getOrDefault(variable, List.of());
            // HOSTNAME comes before HOST_NAME for hostname.
            boolean isTaken = !isBelow && found.stream().anyMatch(one -> supplies(one, counting));
            if (!isTaken && Collections.disjoint(known, keys)) {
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
