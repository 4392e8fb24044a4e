package dev.confab.internal.state;

import dev.confab.model.Finding;
import dev.confab.model.ImportMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What may be written of a file without undoing an emergency step or a temporary value. Immutable.
 *
 * @param values in place of the file's. Keys that are left count only for the order
 * @param left the keys that must not be touched
 * @param ends the {@link EndedSteps} to store with the write
 * @param refusals unless it is empty, nothing may be written
 */
public record GuardedFile(
        Map<String, String> values,
        Set<String> left,
        List<String> ends,
        List<Finding> warnings,
        List<Finding> refusals) {

    /** For a namespace without steps. */
    public static GuardedFile asItIs(Map<String, String> values) {
        return new GuardedFile(values, Set.of(), List.of(), List.of(), List.of());
    }

    /** Returns the assignments of the values, their order and the ends. If a key is left, they need the namespace to stay as in that state. */
    public List<Assignment> assignments(State state, Assignment ofValues) {
        List<Assignment> all = new ArrayList<>(OrderWrites.with(state, ofValues, OrderWrites.keysOf(values)));
        String namespace = ofValues.namespace();
        if (!left.isEmpty()) {
            Set<String> named = ofValues.mode() == ImportMode.REPLACE
                    ? state.namespace(namespace).keys()
                    : ofValues.values().keySet();
            all.set(0, new Assignment(namespace, ImportMode.MERGE, replacing(named)));
        }
        if (!ends.isEmpty()) {
            EndedSteps.adding(state, namespace, ends).ifPresent(all::add);
        }
        return all;
    }

    /** The changes that remove those keys and write the values. To name a left key, even with its value, would end its expiry. */
    public SortedMap<String, @Nullable String> replacing(Set<String> removed) {
        SortedMap<String, @Nullable String> changes = new TreeMap<>();
        removed.forEach(key -> changes.put(key, null));
        changes.putAll(values);
        changes.keySet().removeAll(left);
        return changes;
    }
}
