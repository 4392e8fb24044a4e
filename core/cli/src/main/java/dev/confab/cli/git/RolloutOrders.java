package dev.confab.cli.git;

import dev.confab.cli.RefusedException;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.PlanMessages.SavedPlan;
import dev.confab.internal.api.message.WriteMessages.NamespacePatch;
import dev.confab.internal.api.message.WriteMessages.PatchBody;
import dev.confab.internal.api.plan.OrderChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The orders of a plan that is rolled out. A rollout has only values, so the places of its new keys and the ends of emergency steps are stored
 * before it starts. That changes nothing for the nodes without these keys.
 */
final class RolloutOrders {

    private RolloutOrders() {}

    /**
     * Returns that write, with all namespaces of the plan so that its condition covers them; empty if none is needed.
     *
     * @throws RefusedException if present keys would move other than within a list that changes, since they would for everybody at once
     */
    static Optional<PatchBody> ahead(SavedPlan plan, ClusterClient cluster, Consumer<String> warn) {
        Map<String, NamespacePatch> patches = new TreeMap<>();
        plan.namespaces().forEach((namespace, patch) -> {
            Optional<List<String>> order = patch.order()
                    .filter(keys -> !keys.isEmpty())
                    .flatMap(keys -> storableOrder(namespace, patch, cluster.valuesInOrder(namespace), warn));
            patches.put(namespace, new NamespacePatch(Optional.empty(), Optional.empty(), order, patch.endedSteps()));
        });
        boolean isNeeded = patches.values().stream()
                .anyMatch(
                        patch -> patch.order().isPresent() || patch.endedSteps().isPresent());
        return isNeeded ? Optional.of(new PatchBody(patches)) : Optional.empty();
    }

    private static Optional<List<String>> storableOrder(
            String namespace, NamespacePatch patch, Map<String, String> present, Consumer<String> warn) {
        List<String> keys = patch.order().orElseThrow();
        OrderChange.Kind kind = OrderChange.of(present, keys).kind();
        if (kind == OrderChange.Kind.FIRST) {
            warn.accept("the keys of " + namespace + " stay sorted; only apply without --steps stores their order");
            return Optional.empty();
        } else if (kind != OrderChange.Kind.MOVES) {
            return Optional.of(keys);
        } else if (!OrderChange.isWithinLists(present, keys, patch.newValues().keySet())) {
            throw new RefusedException("the plan changes the order of the keys of " + namespace
                    + ", which a rollout cannot; apply that change first, without --steps");
        }
        warn.accept(
                "an item of a list of " + namespace + " gets its fields in the order of the item whose index it takes;"
                        + " after the rollout, plan again and apply without --steps to store the file's order");
        return Optional.of(OrderChange.withoutMoves(present, keys));
    }
}
