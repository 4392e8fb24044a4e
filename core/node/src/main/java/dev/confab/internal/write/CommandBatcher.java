package dev.confab.internal.write;

import dev.confab.gossip.wire.Head;
import dev.confab.internal.gossip.wire.WireWriter;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Request;
import dev.confab.model.RequestId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Turns commands into pending ones and those into batches. Thread-safe. */
final class CommandBatcher {

    /** How much one batch carries. */
    static final int BATCH_BYTES = Ledger.BATCH_BYTES_MAX - 1024;

    /** How much of a large command one part carries. */
    static final int PART_BYTES = BATCH_BYTES - 64;

    private final long origin;
    private final AtomicLong sequence = new AtomicLong();

    CommandBatcher(long origin) {
        this.origin = origin;
    }

    PendingCommand write(Cause cause, BearerToken token, Command command, Head seen, long nowNanos, Duration deadline) {
        RequestId id = new RequestId(origin, sequence.incrementAndGet());
        Request request = new Request(id, seen.epoch(), seen.revision(), cause, command);
        return new PendingCommand(request, token, nowNanos, deadline.toNanos(), sequence::incrementAndGet);
    }

    byte[] pack(List<PendingCommand> batch) {
        WireWriter writer = WireWriter.create();
        writer.writeCount(batch.size());
        batch.forEach(pendingCommand -> pendingCommand.writeItem(writer));
        return writer.toBytes();
    }
}
