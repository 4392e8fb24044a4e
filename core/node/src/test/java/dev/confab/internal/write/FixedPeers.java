package dev.confab.internal.write;

import dev.confab.gossip.wire.PeerId;
import java.util.List;
import java.util.Random;

/** Peers of which none is known to vote. */
public record FixedPeers(List<PeerId> all) implements LeaderSearch.Peers {

    public static LeaderSearch searchAmong(PeerId... peers) {
        return new LeaderSearch(new FixedPeers(List.of(peers)), System::nanoTime, new Random(1));
    }

    @Override
    public boolean isLikelyVoter(PeerId peer) {
        return false;
    }

    @Override
    public void probe(List<PeerId> peers) {}
}
