package dev.confab.internal.write;

import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.state.BatchItem;
import dev.confab.internal.state.Request;
import dev.confab.internal.state.codec.RequestCodec;
import java.util.Arrays;
import java.util.List;

/** Makes the batches that {@link Ledger#propose} takes. */
public final class BatchFactory {

    private BatchFactory() {}

    /** A batch of one request, which must be small enough for one entry of the log. */
    public static byte[] of(Request request) {
        return of(List.of(request));
    }

    /** A batch of requests, which must be small enough together. */
    public static byte[] of(List<Request> requests) {
        WireWriter writer = WireWriter.create().writeCount(requests.size());
        requests.forEach(request -> RequestCodec.writeWhole(writer, RequestCodec.encode(request)));
        return writer.toBytes();
    }

    /** How many parts a request of those bytes needs. */
    public static int partCount(byte[] encoded) {
        return (encoded.length + CommandBatcher.PART_BYTES - 1) / CommandBatcher.PART_BYTES;
    }

    /** Appends one part of a request, whose bytes are {@code encoded}. */
    static void writePart(WireWriter writer, Request request, byte[] encoded, int index) {
        RequestCodec.writePart(writer, part(request, encoded, index, partCount(encoded)));
    }

    /** One of {@code count} parts of a request. Those beyond {@link #partCount} are empty. */
    public static BatchItem.Part part(Request request, byte[] encoded, int index, int count) {
        int from = Math.min(encoded.length, index * CommandBatcher.PART_BYTES);
        byte[] chunk = Arrays.copyOfRange(encoded, from, Math.min(encoded.length, from + CommandBatcher.PART_BYTES));
        return new BatchItem.Part(
                request.id(), index, count, chunk, request.command().rules());
    }
}
