package dev.confab.internal.raft.engine;

import java.util.concurrent.TimeUnit;

/**
 * Notices that the engine has stopped compacting its log. The steps of a compaction follow each other within futures; if one swallows an {@code
 * Error}, no other compaction begins. Time alone does not show that, because a snapshot may wait for the next write. Confined to the
 * engine's thread.
 */
final class CompactionWatch {

    /** A compaction takes about half a minute. */
    static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(2);

    static final int GROWTHS_MAX = 3;

    private long lastFirstIndex;
    private long lastCompactableIndex;
    private long periodStartNanos;
    private int periodsWithGrowth;

    /**
     * Returns whether the log has grown by a segment in more than {@link #GROWTHS_MAX} periods, and lost none.
     *
     * @param compactableIndex the first index of the segment with the last applied entry
     */
    boolean isStuck(long firstIndex, long compactableIndex, long nowNanos) {
        if (firstIndex != lastFirstIndex) {
            lastFirstIndex = firstIndex;
            periodsWithGrowth = 0;
            beginPeriod(compactableIndex, nowNanos);
        } else if (compactableIndex > lastCompactableIndex && nowNanos - periodStartNanos >= PERIOD_NANOS) {
            periodsWithGrowth++;
            beginPeriod(compactableIndex, nowNanos);
        }
        return periodsWithGrowth > GROWTHS_MAX;
    }

    private void beginPeriod(long compactableIndex, long nowNanos) {
        lastCompactableIndex = compactableIndex;
        periodStartNanos = nowNanos;
    }
}
