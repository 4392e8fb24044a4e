package dev.confab.internal.watch;

import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.state.ListenerEpoch;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import dev.confab.internal.state.rollout.Rollouts;
import java.time.Instant;
import java.util.List;

/**
 * One namespace at one revision. Shares its structure with the states around it, so holding one costs little. Immutable.
 *
 * @param epoch see {@link ListenerEpoch}
 * @param lastRolloutEnd see {@link Rollouts#lastEndIn}
 */
public record NamespaceView(
        String namespace, long epoch, long revision, Instant time, Namespace values, long lastRolloutEnd) {

    static NamespaceView of(State state, String namespace) {
        return of(namespace, state, state.namespace(namespace), List.of(namespace));
    }

    /** What counts in layers, which have no one namespace: their names stand in its place. */
    static NamespaceView of(LayeredView layered, LayeredValues present) {
        return of(layered.toString(), present.state(), present.values(), present.namespaces());
    }

    private static NamespaceView of(String namespace, State state, Namespace values, List<String> layers) {
        long lastRolloutEnd = 0;
        for (String layer : layers) {
            lastRolloutEnd = Math.max(lastRolloutEnd, Rollouts.lastEndIn(state, layer));
        }
        return new NamespaceView(
                namespace, ListenerEpoch.of(state), state.revision(), state.time(), values, lastRolloutEnd);
    }
}
