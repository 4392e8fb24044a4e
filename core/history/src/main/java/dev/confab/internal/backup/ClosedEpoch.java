package dev.confab.internal.backup;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.internal.state.State;
import java.util.Random;
import java.util.UUID;

/**
 * What a pod stores before it marks its cluster as closed, and before it claims one. From then on it does not vote in that epoch.
 * Immutable.
 *
 * @param head the last one of the epoch
 * @param nextId the id of the next epoch if this pod begins it; by that it recognises its claim after a restart
 */
public record ClosedEpoch(UUID clusterId, Head head, long nextId) {

    static ClosedEpoch of(State last, Random random) {
        return new ClosedEpoch(last.settings().clusterId(), last.head(), random.nextLong());
    }

    public Epoch next() {
        return new Epoch(head.epoch().counter() + 1, nextId);
    }
}
