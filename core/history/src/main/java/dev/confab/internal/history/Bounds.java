package dev.confab.internal.history;

import dev.confab.history.HistoryOptions;
import java.time.Duration;

/** How far a history may go past the bounds that it was given. */
final class Bounds {

    /** What is more than these makes no difference, and cannot be doubled. */
    private static final Duration AGE_MOST = Duration.ofMillis(Long.MAX_VALUE / 16);

    private static final long BYTES_MOST = Long.MAX_VALUE / 16;

    private Bounds() {}

    /** The same with so many eighths of each bound more, and as many commits at least. */
    static HistoryOptions plusEighths(HistoryOptions options, int eighths) {
        int commitsMax = options.commitsMax();
        long commits = commitsMax + Math.max(eighths, (long) eighths * commitsMax / 8);
        Duration age = options.ageMax().compareTo(AGE_MOST) > 0 ? AGE_MOST : options.ageMax();
        long bytes = Math.min(options.bytesMax(), BYTES_MOST);
        return new HistoryOptions(
                options.isOn(),
                (int) Math.min(Integer.MAX_VALUE, commits),
                age.plus(age.multipliedBy(eighths).dividedBy(8)),
                bytes + eighths * bytes / 8);
    }
}
