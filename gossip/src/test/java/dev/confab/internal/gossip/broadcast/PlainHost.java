package dev.confab.internal.gossip.broadcast;

import dev.confab.gossip.wire.PeerId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A host on a fast network in one region, which believes every member. */
public interface PlainHost extends BroadcastHost {

    Links FAST = new Links() {
        @Override
        public long roundTripNanos() {
            return 0;
        }

        @Override
        public boolean needsHandshake(PeerId peer) {
            return false;
        }

        @Override
        public boolean wasCutOffFrom(PeerId peer) {
            return false;
        }

        @Override
        public boolean isReceiving() {
            return false;
        }

        @Override
        public boolean isTransferring(PeerId peer) {
            return false;
        }

        @Override
        public boolean spansRegions() {
            return false;
        }

        @Override
        public List<PeerId> ownRegion() {
            return List.of();
        }
    };

    @Override
    default Links links() {
        return FAST;
    }

    @Override
    default @Nullable VoterTrust voterTrust() {
        return null;
    }
}
