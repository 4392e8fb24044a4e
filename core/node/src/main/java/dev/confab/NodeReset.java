package dev.confab;

import dev.confab.internal.directory.SchemaFile;
import dev.confab.internal.state.Assignment;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.OrderWrites;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.ImportMode;
import dev.confab.model.Limit;
import dev.confab.model.Pending;
import dev.confab.rollout.RolloutException;
import dev.confab.schema.Rule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;

/** Gives a node in memory its initial values, in place of all that was written. Blocks. */
record NodeReset(Confab confab, WriteContext writes, InitialValues initial) {

    void run() {
        if (!confab.sealedPrefixes().isEmpty()) {
            throw new IllegalStateException(
                    "a reset cannot undo the seal of " + confab.sealedPrefixes().keySet()
                            + "; start a new node, in a test of Spring with @DirtiesContext");
        }
        confab.rollouts().stream()
                .filter(rollout -> rollout.phase().isOpen())
                .forEach(rollout -> abort(confab.rollout(rollout.id())));
        cancelPending();
        cancelPending(); // a scheduled change that was due meanwhile may have written a temporary value
        removeLabels();
        for (List<Assignment> batch : batches(assignments())) {
            writes.write(new Command.Assign(List.of(), batch)).join();
        }
        initial.rules().forEach((namespace, rules) -> {
            if (initial.incomplete().contains(namespace)) { // a rule may require a value that is left out
                confab.schema(namespace)
                        .force()
                        .replace(rules.toArray(Rule[]::new))
                        .join();
            }
        });
    }

    private static void abort(RolloutControl rollout) {
        try {
            rollout.abort("reset").join();
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof RolloutException)) { // else it was promoted meanwhile
                throw e;
            }
        }
    }

    private void cancelPending() {
        for (Pending pending : confab.pending()) {
            confab.cancel(pending).join();
        }
    }

    private void removeLabels() {
        for (String namespace : namespaces()) {
            String labelled = SystemNamespaces.labelled(namespace);
            if (labelled != null) {
                ConfigMap map = confab.map(labelled);
                map.labels().keySet().forEach(label -> map.removeLabel(label).join());
            }
        }
    }

    /** With the reserved ones. */
    private List<String> namespaces() {
        return writes.node().replica().state().namespaceNames();
    }

    /** Few commits, so that no bean sees a required key missing in between. A namespace stays together with its schema and its order. */
    private static Collection<List<Assignment>> batches(List<Assignment> assignments) {
        long namespacesMax = Limit.TRANSACTION_CHANGES.byDefault() / 2;
        Map<String, Long> numbers = new HashMap<>();
        Map<Long, List<Assignment>> batches = new TreeMap<>();
        for (Assignment each : assignments) {
            String namespace = SystemNamespaces.subject(each.namespace());
            Long number = numbers.computeIfAbsent(namespace, any -> numbers.size() / namespacesMax);
            batches.computeIfAbsent(number, any -> new ArrayList<>()).add(each);
        }
        return batches.values();
    }

    private List<Assignment> assignments() {
        Map<String, Map<String, String>> wanted = new TreeMap<>();
        namespaces().stream().filter(NodeReset::isCleared).forEach(namespace -> wanted.put(namespace, Map.of()));
        wanted.putAll(initial.values());
        initial.rules().forEach((namespace, rules) -> {
            if (!initial.incomplete().contains(namespace)) {
                wanted.put(SystemNamespaces.schema(namespace), SchemaFile.texts(rules, Map.of()));
            }
        });
        State state = writes.node().replica().state();
        List<Assignment> assignments = new ArrayList<>();
        wanted.forEach((namespace, values) -> {
            assignments.add(new Assignment(namespace, ImportMode.REPLACE, new TreeMap<>(values)));
            if (!SystemNamespaces.isReserved(namespace)) {
                assignments.add(OrderWrites.storing(state, namespace, OrderWrites.keysOf(values)));
            }
        });
        return assignments;
    }

    /** The record of a file source would keep the next test from publishing the same files. */
    private static boolean isCleared(String namespace) {
        return !SystemNamespaces.isReserved(namespace)
                || SystemNamespaces.ruledBy(namespace) != null
                || namespace.startsWith(SystemNamespaces.source(""));
    }
}
