package dev.confab.internal.api;

import java.util.IdentityHashMap;
import java.util.concurrent.CompletableFuture;

/** The memory that all answers under way may take together, since the API is a guest in an application's heap. Thread-safe. */
final class AnswerBudget {

    /** A call may always take so much, so that large answers cannot keep out the read of a key. */
    static final int FREE_BYTES = 4096;

    private final long bytesMax;
    private final IdentityHashMap<byte[], Integer> readers = new IdentityHashMap<>();
    private long usedBytes;

    AnswerBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    static AnswerBudget ofHeap() {
        return new AnswerBudget(Runtime.getRuntime().maxMemory() / 4);
    }

    /**
     * Takes bytes for a call before it allocates them.
     *
     * @param heldBytes what the call has taken already
     * @throws Problem if they are not there now, or never will be
     */
    synchronized void take(long bytes, long heldBytes) {
        if (heldBytes + bytes > bytesMax) {
            throw new Problem(
                    Problem.Type.LIMIT_EXCEEDED,
                    "answers may take " + bytesMax + " bytes of this node's heap, and this one needs "
                            + (heldBytes + bytes)
                            + " or more; ask for less, read a list with pageBytes=1000000, or ask a node with a larger heap");
        } else if (usedBytes + bytes > bytesMax && heldBytes + bytes > FREE_BYTES) {
            throw new Problem(
                    Problem.Type.UNAVAILABLE,
                    "other answers take the " + bytesMax + " bytes that this node has for them; try again in a moment");
        }
        usedBytes += bytes;
    }

    synchronized void release(long bytes) {
        usedBytes -= bytes;
    }

    /** Counts a body until it is sent; once, however many clients share it. */
    synchronized void keepUntil(byte[] body, CompletableFuture<?> sent) {
        usedBytes += readers.merge(body, 1, Integer::sum) == 1 ? body.length : 0;
        var unused = sent.thenRun(() -> drop(body));
    }

    private synchronized void drop(byte[] body) {
        if (readers.computeIfPresent(body, (same, count) -> count == 1 ? null : count - 1) == null) {
            usedBytes -= body.length;
        }
    }
}
