package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.KeyOrder;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Warns of the one change of order that the moves of a namespace cannot show: the keys of all layers are sorted together until one of
 * them has an order. Pure.
 */
final class LayerOrder implements Check {

    @Override
    public Reach reach(State state, Command command, Instant now) {
        return Reach.warnsIf(Edits.touches(command, SystemNamespaces::isOrder));
    }

    @Override
    public List<Found> find(Trial trial) {
        if (!trial.isCommitted()) {
            return List.of();
        }
        return Found.warnings(
                Code.KEY_ORDER,
                Edits.namespaces(trial.command())
                        .distinct()
                        .filter(SystemNamespaces::isOrder)
                        .flatMap(order -> warning(trial, SystemNamespaces.subject(order)).stream()));
    }

    /** Empty unless the namespace gets its first order or loses it, and shares a map with a layer that has none. */
    private static Optional<String> warning(Trial trial, String namespace) {
        State before = trial.before();
        State after = trial.after();
        boolean isOrdered = !KeyOrder.of(after, namespace).isEmpty();
        if (isOrdered != KeyOrder.of(before, namespace).isEmpty()) {
            return Optional.empty();
        }
        Set<String> own = before.namespace(namespace).keys();
        Set<String> maps = own.stream().map(LayerOrder::mapOf).collect(Collectors.toSet());
        return after.namespaceNames().stream()
                .filter(other -> isBelow(other, namespace) || isBelow(namespace, other))
                .filter(trial.mayRead())
                .filter(other -> KeyOrder.of(after, other).isEmpty())
                .flatMap(other -> after.namespace(other).keys().stream())
                .filter(key -> !own.contains(key))
                .map(LayerOrder::mapOf)
                .filter(map -> !map.isEmpty() && maps.contains(map))
                .findFirst()
                .map(map -> namespace + (isOrdered ? " gets its first order" : " loses its order")
                        + ", so applications may get the keys of " + map + ", which another layer has too, "
                        + (isOrdered ? "from the highest layer first" : "sorted")
                        + "; if the first match wins, keep all of them in one namespace");
    }

    private static boolean isBelow(String name, String layer) {
        return layer.equals("global")
                ? !name.equals(layer) && !SystemNamespaces.isReserved(name)
                : name.startsWith(layer + "/");
    }

    private static String mapOf(String key) {
        int end = key.endsWith("]") ? key.lastIndexOf('[') : key.lastIndexOf('.');
        return key.substring(0, Math.max(0, end));
    }
}
