package dev.confab.internal.leader;

import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.state.BatchItem;
import dev.confab.internal.state.Request;
import dev.confab.internal.state.codec.RequestCodec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Cuts the first request of a ledger, which may hold a whole state, into entries of the log. */
final class FirstBatches {

    private static final int PART_BYTES = Ledger.BATCH_BYTES_MAX - 2048;

    private FirstBatches() {}

    /**
     * Returns the batches, to be proposed one after the other.
     *
     * @param following are decided in the same entry as the first request, so nothing comes between. Together they must fit into one
     */
    static List<byte[]> of(Request first, List<Request> following) {
        byte[] encoded = RequestCodec.encode(first);
        List<byte[]> chunks = new ArrayList<>();
        for (int from = 0; from < encoded.length; from += PART_BYTES) {
            chunks.add(Arrays.copyOfRange(encoded, from, Math.min(encoded.length, from + PART_BYTES)));
        }
        if (!following.isEmpty()) {
            chunks.add(new byte[0]); // an empty last part leaves them the whole entry
        }
        List<byte[]> batches = new ArrayList<>();
        for (int i = 0; i < chunks.size(); i++) {
            List<Request> others = i == chunks.size() - 1 ? following : List.of();
            WireWriter batch = WireWriter.create().writeCount(1 + others.size());
            writePart(batch, first, i, chunks.size(), chunks.get(i));
            // As parts, because a ledger without a state takes whole requests only if they are of the first rules.
            others.forEach(other -> writePart(batch, other, 0, 1, RequestCodec.encode(other)));
            batches.add(batch.toBytes());
        }
        return batches;
    }

    private static void writePart(WireWriter batch, Request request, int index, int count, byte[] chunk) {
        RequestCodec.writePart(
                batch,
                new BatchItem.Part(
                        request.id(), index, count, chunk, request.command().rules()));
    }
}
