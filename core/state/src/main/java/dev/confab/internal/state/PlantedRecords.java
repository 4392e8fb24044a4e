package dev.confab.internal.state;

import dev.confab.internal.state.access.Grants;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * What the upgrade to {@link Rules#GRANTS} removes. Before it any member could write reserved namespaces, and so plant a grant or a seal,
 * or a schedule, a temporary value or a candidate that writes one later. No API makes any of these. Pure.
 */
final class PlantedRecords {

    private PlantedRecords() {}

    static List<Change> removals(State state) {
        List<Change> removals = new ArrayList<>();
        for (String name : state.namespaceNames()) {
            boolean writesLater = SystemNamespaces.isExpiry(name) || SystemNamespaces.isCandidates(name);
            if (Grants.isStoredIn(name)
                    || SystemNamespaces.isSealRecord(name)
                    || (writesLater && SystemNamespaces.isReserved(SystemNamespaces.subject(name)))) {
                state.namespace(name).keys().forEach(key -> removals.add(state.change(name, key, null)));
            }
        }
        state.namespace(SystemNamespaces.SCHEDULED).toMap().forEach((id, text) -> {
            if (ScheduleIndex.scheduled(state, id).isPresent()
                    && PendingText.operations(text).stream().anyMatch(PlantedRecords::isPlanted)) {
                removals.add(state.change(SystemNamespaces.SCHEDULED, id, null));
            }
        });
        return removals;
    }

    /** The API schedules nothing in a reserved namespace but a cancellation. */
    private static boolean isPlanted(Operation operation) {
        boolean isCancellation =
                operation instanceof Operation.Remove && SystemNamespaces.isPending(operation.namespace());
        return SystemNamespaces.isReserved(operation.namespace()) && !isCancellation;
    }

    /** What the upgrade to {@link Rules#TENANTS} removes: it too can only have been planted before there were grants. */
    static List<Change> removalsForTenants(State state) {
        return removals(state, name -> SystemNamespaces.isOfTenants(name) || SystemNamespaces.isRolloutNotes(name));
    }

    /** What the upgrade to {@link Rules#ORDER} removes, for the same reason. */
    static List<Change> removalsForOrder(State state) {
        return removals(state, SystemNamespaces::isOrder);
    }

    private static List<Change> removals(State state, Predicate<String> namespace) {
        return state.namespaceNames().stream()
                .filter(namespace)
                .flatMap(name -> state.namespace(name).keys().stream().map(key -> state.change(name, key, null)))
                .toList();
    }
}
