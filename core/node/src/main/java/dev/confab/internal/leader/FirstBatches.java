package dev.confab.internal.leader;

import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.state.Request;
import dev.confab.internal.state.codec.RequestCodec;
import dev.confab.internal.write.BatchFactory;
import java.util.ArrayList;
import java.util.List;

/** Cuts the first request of a ledger, which may hold a whole state, into entries of the log. */
final class FirstBatches {

    private FirstBatches() {}

    /**
     * Returns the batches, to be proposed one after the other.
     *
     * @param following are decided in the same entry as the first request, so nothing comes between. Together they must fit into one
     */
    static List<byte[]> of(Request first, List<Request> following) {
        byte[] encoded = RequestCodec.encode(first);
        // An empty last part leaves the whole entry to those that follow.
        int count = BatchFactory.partCount(encoded) + (following.isEmpty() ? 0 : 1);
        List<byte[]> batches = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            List<Request> others = i == count - 1 ? following : List.of();
            WireWriter batch = WireWriter.create().writeCount(1 + others.size());
            RequestCodec.writePart(batch, BatchFactory.part(first, encoded, i, count));
            // As parts, because a ledger without a state takes whole requests only if they are of the first rules.
            for (Request other : others) {
                RequestCodec.writePart(batch, BatchFactory.part(other, RequestCodec.encode(other), 0, 1));
            }
            batches.add(batch.toBytes());
        }
        return batches;
    }
}
