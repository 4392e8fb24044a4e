package dev.confab.internal.replica;

import dev.confab.internal.state.Namespace;
import dev.confab.model.VersionedValue;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;

/** Keys and values that count in this process only, above what is agreed on. Immutable; equal by what it holds. */
public final class LocalLayer {

    private final Map<String, String> values;
    private final boolean areVariables;
    private final Map<String, Hider> origins;
    private final Namespace namespace;

    /** @param areVariables whether they are environment variables, which name keys less exactly and may be there without a value */
    public LocalLayer(Map<String, String> values, boolean areVariables) {
        this(values, areVariables, Map.of());
    }

    /** @param origins the variable or system property from which a key comes; no part of its equality */
    public LocalLayer(Map<String, String> values, boolean areVariables, Map<String, Hider> origins) {
        this.origins = Map.copyOf(origins);
        this.values = Map.copyOf(values);
        this.areVariables = areVariables;
        Map<String, VersionedValue> unversioned = new HashMap<>();
        this.values.forEach((key, text) -> unversioned.put(key, new VersionedValue(text, 0, 0)));
        this.namespace = Namespace.of(unversioned);
    }

    public boolean areVariables() {
        return areVariables;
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
        return other instanceof LocalLayer that && areVariables == that.areVariables && values.equals(that.values);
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
