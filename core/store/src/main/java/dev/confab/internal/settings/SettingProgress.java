package dev.confab.internal.settings;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** What a setting has yet to show, and since when it is being made. Revisions are confined to the node loop; else thread-safe. */
final class SettingProgress {

    private final LongSupplier nanoTime;
    private long shownFrom;
    private long shownTo;
    private volatile @Nullable Thread maker;
    private volatile long steppedNanos; // when it was changed, or a run began or ended

    SettingProgress(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** @param isFirst whether nothing else is yet to show */
    void changed(long from, long to, boolean isFirst) {
        if (isFirst) {
            shownFrom = from;
            steppedNanos = nanoTime.getAsLong();
        }
        shownTo = to;
    }

    boolean beginsBy(long revision) {
        return shownFrom <= revision;
    }

    boolean includes(long revision) {
        return shownFrom <= revision && revision <= shownTo;
    }

    /** This thread begins to make it. */
    void begin() {
        steppedNanos = nanoTime.getAsLong();
        maker = Thread.currentThread();
    }

    void end() {
        steppedNanos = nanoTime.getAsLong();
        maker = null;
    }

    boolean isBeingMade() {
        return maker != null;
    }

    boolean isBeingMadeHere() {
        return maker == Thread.currentThread();
    }

    /** Whether nothing has happened for longer than that. */
    boolean isStuck(long nowNanos, Duration patience) {
        return nowNanos - steppedNanos > patience.toNanos();
    }
}
