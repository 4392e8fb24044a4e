package dev.confab.internal.gossip.broadcast;

import java.time.Duration;

/**
 * The limits and times of {@link Broadcast}. Immutable.
 *
 * @param requestTimeoutNanos how long a request may stay unanswered before another peer is asked; 2 s
 * @param retryNanos how long one waits for the answer to a request for a few entries; after two, each further one waits twice as long; 120 ms,
 *     a round trip across an ocean. An answer that comes later is taken as well; then the request to the next peer cost a copy
 * @param graceNanos how long entries that a peer has may take to come by push before they are pulled; 100 ms
 * @param newsIntervalNanos the least pause between two times of telling this node's head; 100 ms
 * @param confirmNanos how long a peer that is to bring entries on may take to say that it got them; 500 ms
 * @param rangeBytesMax how many bytes of entries travel in one answer, beyond the first; 1 MiB
 * @param rangeRevisionsMax further behind than this, a peer gets a snapshot even where the entries are still there; 100,000
 * @param earlyEntriesMax how many early entries wait for the missing ones before them; 1,024. What is beyond is dropped and pulled later
 * @param earlyBytesMax how many bytes of early entries wait; 8 MiB
 * @param chunkBytes the length of a chunk of a snapshot; 256 KiB
 * @param snapshotBytesMax the largest snapshot that is taken; 1 GiB, for a store of 512 MiB with short values. While it travels it is in memory, beside the state itself
 * @param snapshotKeepNanos how long a snapshot nobody asks for is kept to be sent; 30 s
 * @param peersMax how many peers that are ahead are remembered, and how many that contradict; 256
 */
public record BroadcastOptions(
        long requestTimeoutNanos,
        long retryNanos,
        long graceNanos,
        long newsIntervalNanos,
        long confirmNanos,
        int rangeBytesMax,
        long rangeRevisionsMax,
        int earlyEntriesMax,
        long earlyBytesMax,
        int chunkBytes,
        int snapshotBytesMax,
        long snapshotKeepNanos,
        int peersMax) {

    public static final BroadcastOptions DEFAULT = of(1 << 20);

    /** Returns the defaults with that limit. */
    public static BroadcastOptions of(int rangeBytesMax) {
        return new BroadcastOptions(
                /* requestTimeoutNanos= */ Duration.ofSeconds(2).toNanos(),
                /* retryNanos= */ Duration.ofMillis(120).toNanos(),
                /* graceNanos= */ Duration.ofMillis(100).toNanos(),
                /* newsIntervalNanos= */ Duration.ofMillis(100).toNanos(),
                /* confirmNanos= */ Duration.ofMillis(500).toNanos(),
                rangeBytesMax,
                /* rangeRevisionsMax= */ 100_000,
                /* earlyEntriesMax= */ 1_024,
                /* earlyBytesMax= */ 8 << 20,
                /* chunkBytes= */ 256 << 10,
                /* snapshotBytesMax= */ 1 << 30, // the largest store, with its versions and tombstones
                /* snapshotKeepNanos= */ Duration.ofSeconds(30).toNanos(),
                /* peersMax= */ 256);
    }
}
