package dev.confab.internal.raft.engine;

import java.util.concurrent.TimeUnit;

/**
 * Notices that the engine compacts its log no more. The steps of a compaction follow each other within futures; if one swallows an {@code
 * Error}, no other compaction begins. Time alone does not show that, because a snapshot may wait for the next write. Confined to the
 * engine's thread.
 */
final class CompactionWatch {

    /** A compaction takes about half a minute. */
    static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(2);

    static final int GROWTHS_MAX = 3;

    private long first;
    private long compactable;
    private long grownNanos;
    private int growths;

    /**
     * Returns whether the log has grown by a segment in more than {@link #GROWTHS_MAX} periods, and lost none.
     *
     * @param compactableIndex the first index of the segment with the last applied entry
     */
    boolean isStuck(long firstIndex, long compactableIndex, long nowNanos) {
        boolean isCompacted = firstIndex != first;
        if (isCompacted || (compactableIndex > compactable && nowNanos - grownNanos >= PERIOD_NANOS)) {
            growths = isCompacted ? 0 : growths + 1;
            first = firstIndex;
            compactable = compactableIndex;
            grownNanos = nowNanos;
        }
        return growths > GROWTHS_MAX;
    }
}
