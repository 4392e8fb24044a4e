package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import dev.confab.internal.layers.LayerList;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.ListKeys;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.text.ShellLine;
import dev.confab.model.ImportMode;
import dev.confab.model.VersionedValue;
import dev.confab.schema.Violation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Refuses a removal that uncovers a parent's value which breaks a rule of a higher layer, unless the removed value broke it too. */
final class UncoveredValues implements Check {

    @Override
    public Reach reach(State state, Command command, Instant now) {
        return Reach.refusesIf(Edits.hasKey(
                        command, (namespace, key, value) -> value == null && hasRules(state, namespace))
                || Edits.assignments(command).stream()
                        .anyMatch(each -> each.mode() == ImportMode.REPLACE && hasRules(state, each.namespace())));
    }

    @Override
    public List<Found> find(Trial trial) {
        List<Found> found = new ArrayList<>();
        if (trial.isCommitted()) {
            removed(trial.before(), trial.command(), trial.written())
                    .forEach((namespace, names) -> found.addAll(of(trial, namespace, names)));
        }
        return found;
    }

    /** By namespace, the keys and lists that were there and that the command names as removed. Without a rule there is nothing to check. */
    private static Map<String, Set<String>> removed(
            State before, Command command, Map<String, Map<String, @Nullable String>> written) {
        Map<String, Map<String, @Nullable String>> edits = new TreeMap<>(written);
        if (!Edits.assignments(command).isEmpty()) {
            edits.putAll(Edits.of(command, before));
        }
        Map<String, Set<String>> removed = new TreeMap<>();
        edits.forEach((namespace, values) -> {
            if (hasRules(before, namespace)) {
                values.keySet().stream()
                        .filter(key -> values.get(key) == null)
                        .map(UncoveredValues::nameOf)
                        .distinct()
                        .filter(name ->
                                !ListKeys.of(before.namespace(namespace), name).isEmpty())
                        .forEach(name -> removed.computeIfAbsent(namespace, any -> new TreeSet<>())
                                .add(name));
            }
        });
        return removed;
    }

    private static boolean hasRules(State state, String namespace) {
        return !SystemNamespaces.isReserved(namespace)
                && LayerList.usual(namespace).stream()
                        .anyMatch(layer -> !state.schemaOf(layer).isEmpty());
    }

    /** Layers do not merge lists, so a list is uncovered as a whole. */
    private static String nameOf(String key) {
        return key.indexOf('[') > 0 ? key.substring(0, key.indexOf('[')) : key;
    }

    /** Goes down the layers, until each name is found or a layer may not be read. */
    private static List<Found> of(Trial trial, String namespace, Collection<String> names) {
        State state = trial.edited();
        List<String> layers =
                LayerList.usual(namespace).stream().takeWhile(trial.mayRead()).toList();
        Set<String> missing = new TreeSet<>(names);
        Map<String, VersionedValue> removed = take(trial.rules(), trial.before(), namespace, new TreeSet<>(names));
        List<Found> found = new ArrayList<>();
        for (int i = 0; i < layers.size(); i++) {
            Map<String, VersionedValue> uncovered = take(trial.rules(), state, layers.get(i), missing);
            for (int j = 0; j < i && !uncovered.isEmpty(); j++) {
                Set<List<String>> earlier = violations(trial.rules(), trial.before(), layers.get(j), removed).stream()
                        .map(RuleTrial::identity)
                        .collect(Collectors.toSet());
                for (Violation violation : violations(trial.rules(), state, layers.get(j), uncovered)) {
                    // ParentRules makes the comparisons of parents, with the values of all layers.
                    if ((j == 0 || !RuleTrial.isOfComparison(violation))
                            && !ParentRules.isReplaced(violation, layers.subList(0, j), state::schemaOf)) {
                        found.add(Found.of(
                                Code.UNCOVERED_VALUE,
                                sentence(state, namespace, layers.get(i), violation),
                                !earlier.contains(RuleTrial.identity(violation))));
                    }
                }
            }
        }
        return found;
    }

    /** Returns the plaintext that the layer has for those names, as far as this write can decrypt it, and removes the names from the set. */
    private static Map<String, VersionedValue> take(RuleTrial trial, State state, String layer, Set<String> names) {
        Map<String, VersionedValue> values = new TreeMap<>();
        names.removeIf(name -> {
            List<String> keys = ListKeys.of(state.namespace(layer), name);
            for (String key : keys) {
                String plaintext = trial.plaintext(state, layer, key);
                if (plaintext != null) {
                    values.put(key, new VersionedValue(plaintext, 0, 0));
                }
            }
            return !keys.isEmpty();
        });
        return values;
    }

    private static List<Violation> violations(
            RuleTrial trial, State state, String layer, Map<String, VersionedValue> uncovered) {
        State shown = state.showing(state, Map.of(layer, state.namespace(layer).with(uncovered)));
        return uncovered.keySet().stream()
                .flatMap(key -> trial.violations(shown, layer, key).stream())
                .distinct()
                .toList();
    }

    private static String sentence(State state, String namespace, String source, Violation violation) {
        return "the removal in " + namespace + " uncovers a value of " + source + ", so " + violation.key()
                + " breaks " + RuleTrial.ruleOf(violation, state) + " (see "
                + ShellLine.of("confab schema", violation.namespace()) + "); put a value that fits into " + namespace;
    }
}
