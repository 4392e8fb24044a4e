package dev.confab.internal.api;

import java.util.IdentityHashMap;
import java.util.concurrent.CompletableFuture;

/** The memory that all answers under way may take together, since the API is a guest in an application's heap. Thread-safe. */
final class AnswerBudget {

    private final long bytesMax;
    private final IdentityHashMap<byte[], Integer> readers = new IdentityHashMap<>();
    private long usedBytes;

    AnswerBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** With what small answers may add, that is a quarter of the heap. */
    static AnswerBudget ofHeap() {
        return new AnswerBudget(Runtime.getRuntime().maxMemory() / 5);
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
        } else if (usedBytes + bytes > roomFor(heldBytes + bytes)) {
            throw new Problem(
                    Problem.Type.UNAVAILABLE,
                    "other answers take the " + bytesMax + " bytes that this node has for them; try again in a moment");
        }
        usedBytes += bytes;
    }

    /** Small answers have a quarter more, so that slow downloads cannot keep them out. */
    private double roomFor(long answerBytes) {
        return answerBytes <= bytesMax / 64 ? 1.25 * bytesMax : bytesMax;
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
