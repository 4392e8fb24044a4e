package dev.confab.internal.write;

import dev.confab.gossip.wire.Head;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.state.BatchItem;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Request;
import dev.confab.internal.state.codec.RequestCodec;
import dev.confab.model.RequestId;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Makes the batches that {@link Ledger#propose} takes. */
public final class BatchFactory {

    private BatchFactory() {}

    /** A batch of one new request, made at that head. It must be small enough for one entry of the log. */
    public static byte[] of(Head seen, Random random, Cause cause, Command command) {
        RequestId id = new RequestId(random.nextLong(), 1);
        return of(List.of(new Request(id, seen.epoch(), seen.revision(), cause, command)));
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
