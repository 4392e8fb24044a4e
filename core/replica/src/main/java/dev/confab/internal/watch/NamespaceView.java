package dev.confab.internal.watch;

import dev.confab.internal.replica.LayeredKeys;
import dev.confab.internal.replica.LayeredValues;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.state.ListenerEpoch;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.State;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.model.VersionedValue;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One namespace at one revision. Shares its structure with the states around it, so holding one costs little. Immutable.
 *
 * @param epoch see {@link ListenerEpoch}
 * @param lastRolloutEnd see {@link Rollouts#lastEndIn}
 * @param layered null for a namespace by itself
 */
public record NamespaceView(
        String namespace,
        long epoch,
        long revision,
        Instant time,
        Namespace values,
        long lastRolloutEnd,
        @Nullable LayeredKeys layered) {

    static NamespaceView of(State state, String namespace) {
        return of(namespace, state, state.namespace(namespace), List.of(namespace), null);
    }

    /** What counts in layers, which have no one namespace: their names stand in its place. */
    static NamespaceView of(LayeredView layered, LayeredValues present) {
        return of(layered.toString(), present.state(), present.values(), present.namespaces(), present.keys());
    }

    private static NamespaceView of(
            String namespace, State state, Namespace values, List<String> layers, @Nullable LayeredKeys layered) {
        long lastRolloutEnd = 0;
        for (String layer : layers) {
            lastRolloutEnd = Math.max(lastRolloutEnd, Rollouts.lastEndIn(state, layer));
        }
        return new NamespaceView(
                namespace, ListenerEpoch.of(state), state.revision(), state.time(), values, lastRolloutEnd, layered);
    }

    /** The listener of one key of layers has that key alone, in its own spelling, with the value that a read of it returns. */
    Namespace valuesFor(Selection selection) {
        if (layered == null || !(selection instanceof Selection.Key one)) {
            return values;
        }
        VersionedValue value = layered.lookup(one.key());
        return Namespace.of(value == null ? Map.of() : Map.of(one.key(), value));
    }
}
