package dev.confab.internal.state;

import dev.confab.internal.schema.ComparedValues;
import dev.confab.internal.schema.Schema;
import dev.confab.internal.schema.Spellings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** What the scheduled changes of one namespace need of its present values. Made once for each set of schedules and rules. Thread-safe. */
final class ScheduledDemands {

    private final Schema schema;
    private final Map<String, List<Put>> comparedByFolded = new HashMap<>();
    private final Set<String> temporaryFolded = new HashSet<>();
    private final Set<String> listRoots = new HashSet<>();
    private final Map<String, ComparedValues> byKey = new ConcurrentHashMap<>();
    private long chars;

    /** A scheduled value, and all keys of the namespace that its schedule changes. */
    private record Put(String value, Set<String> together) {}

    ScheduledDemands(State state, String namespace) {
        this.schema = state.schemaOf(namespace);
        for (ScheduledKeys.Schedule schedule : ScheduledKeys.schedulesIn(state, namespace)) {
            List<Operation> operations = ScheduledKeys.operations(state, schedule.id()).stream()
                    .filter(each -> each.namespace().equals(namespace))
                    .toList();
            Set<String> keys = operations.stream().map(Operation::key).collect(Collectors.toSet());
            operations.forEach(each -> add(each, keys));
        }
    }

    private void add(Operation operation, Set<String> together) {
        if (operation.key().contains("[")) {
            listRoots.add(ListKeys.rootOf(operation.key()));
        }
        if (operation instanceof Operation.Put put) {
            chars += put.key().length() + put.value().length();
            String folded = Spellings.folded(put.key());
            if (put.expiresAfter() != null) {
                temporaryFolded.add(folded);
            }
            if (schema.compares(put.key())) {
                comparedByFolded
                        .computeIfAbsent(folded, any -> new ArrayList<>())
                        .add(new Put(put.value(), together));
            }
        }
    }

    boolean isFor(Schema other) {
        return schema == other;
    }

    /** The characters of all keys and values that are put. */
    long chars() {
        return chars;
    }

    /** Whether a list with that key's root is changed. */
    boolean changesListOf(String key) {
        return listRoots.contains(ListKeys.rootOf(key));
    }

    /** Whether that key, or one that is compared with it, gets a temporary value. What returns at its end is not known yet. */
    boolean hasTemporaryValueFor(String key) {
        return temporaryFolded.contains(Spellings.folded(key))
                || schema.comparedWith(key).anyMatch(temporaryFolded::contains);
    }

    /** The scheduled values that a compared key's value may meet. A schedule that changes the key too never meets it. */
    ComparedValues comparedWith(String key) {
        return byKey.computeIfAbsent(
                key,
                any -> new ComparedValues(
                        schema,
                        key,
                        folded -> comparedByFolded.getOrDefault(folded, List.of()).stream()
                                .filter(put -> !put.together().contains(key))
                                .map(Put::value)
                                .toList()));
    }
}
