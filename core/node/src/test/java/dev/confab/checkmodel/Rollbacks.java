package dev.confab.checkmodel;

import static dev.confab.checkmodel.RandomWrites.LAYERS;
import static dev.confab.checkmodel.RandomWrites.LIST;

import dev.confab.internal.state.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The values that rollbacks hold. For each key that a rollback changed, these are its values since the target, except the restored one.
 * This class does not know when a hold ends, or what files wrote, so it tells only which imports may be refused. Not thread-safe.
 */
final class Rollbacks {

    private final BiFunction<State, String, Map<String, String>> values;
    private final NavigableMap<Long, State> states = new TreeMap<>();
    private final List<Hold> holds = new ArrayList<>();

    /** @param held by key or list, its values as {@link #valueOf} gives them */
    private record Hold(String namespace, long revision, Map<String, Set<Map<String, String>>> held) {}

    /** @param values gives the plaintexts of a namespace */
    Rollbacks(BiFunction<State, String, Map<String, String>> values) {
        this.values = values;
    }

    /** @param target the revision that the last write has rolled back to; 0 if it was no rollback */
    void onState(State state, long target) {
        if (target > 0 && !states.containsKey(state.revision())) {
            LAYERS.forEach(name -> holds.add(new Hold(name, state.revision(), held(name, target, state))));
        }
        states.put(state.revision(), state);
    }

    /** The rollbacks that hold the import's value of one key, but not that of another key which they changed. */
    List<String> mixturesOf(Write write) {
        boolean namesAll = write.kind() == Write.Kind.REPLACE;
        if (!write.isImport() || write.edits().isEmpty()) {
            return List.of();
        }
        Map<String, String> file = new HashMap<>();
        write.edits().forEach(edit -> file.put(edit.key(), Objects.requireNonNull(edit.value())));
        return holds.stream()
                .filter(hold -> hold.namespace().equals(write.edits().get(0).namespace()))
                .filter(hold -> {
                    List<Boolean> isHeld = hold.held().entrySet().stream()
                            .filter(key ->
                                    namesAll || !valueOf(key.getKey(), file).isEmpty())
                            .map(key -> key.getValue().contains(valueOf(key.getKey(), file)))
                            .toList();
                    return isHeld.contains(true) && isHeld.contains(false);
                })
                .map(hold -> "undoes a part of the rollback in revision " + hold.revision())
                .toList();
    }

    private Map<String, Set<Map<String, String>>> held(String namespace, long target, State after) {
        Map<String, String> before = values.apply(states.lastEntry().getValue(), namespace);
        Map<String, String> restored = values.apply(after, namespace);
        return Stream.concat(before.keySet().stream(), restored.keySet().stream())
                .map(Rollbacks::subjectOf)
                .distinct()
                .filter(key -> !valueOf(key, before).equals(valueOf(key, restored)))
                .collect(Collectors.toMap(
                        key -> key,
                        key -> states.tailMap(target).values().stream()
                                .map(state -> valueOf(key, values.apply(state, namespace)))
                                .filter(value -> !value.equals(valueOf(key, restored)))
                                .collect(Collectors.toSet())));
    }

    /** A list counts as one value, and so does a missing key. */
    private static Map<String, String> valueOf(String subject, Map<String, String> namespace) {
        Map<String, String> value = new HashMap<>(namespace);
        value.keySet().removeIf(key -> !subjectOf(key).equals(subject));
        return value;
    }

    private static String subjectOf(String key) {
        return key.startsWith(LIST) ? LIST : key;
    }
}
