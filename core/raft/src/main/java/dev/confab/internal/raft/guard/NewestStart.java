package dev.confab.internal.raft.guard;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.transport.Hello;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Lets only a peer's newest start speak: what an earlier one sent may still be unread when the peer has come back and said
 * other things. Thread-safe.
 *
 * <p>A hello does not number the connections of one start. What a lost connection of the same start left unread is met where
 * it could do harm: see {@link NoLateFrameCutsTheLog}.
 */
public final class NewestStart {

    /** How many peers are remembered. Each deployment brings new names; the one that has been silent for longest goes. */
    static final int PEERS_MAX = 256;

    private final Map<PeerId, Long> incarnations = new LinkedHashMap<>(16, 0.75f, true);

    public synchronized boolean admits(Hello from) {
        long newest = incarnations.merge(from.node(), from.incarnation(), Math::max);
        if (incarnations.size() > PEERS_MAX) {
            incarnations.remove(incarnations.keySet().iterator().next());
        }
        return newest == from.incarnation();
    }
}
