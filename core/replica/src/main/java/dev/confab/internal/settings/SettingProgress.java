package dev.confab.internal.settings;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Which thread makes a setting, and since when. Thread-safe. */
final class SettingProgress {

    private final LongSupplier nanoTime;
    private volatile @Nullable Thread maker;
    private volatile long steppedNanos; // when it was changed, or a run began or ended

    SettingProgress(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** An idle setting has changed. */
    void changed() {
        steppedNanos = nanoTime.getAsLong();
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
