package dev.confab.internal.statuspage;

import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** How long ago, or how long until, for people. */
final class Times {

    private Times() {}

    /** From a moment to now; negative if it is to come. */
    static String ago(Duration age) {
        if (age.isNegative()) {
            return "in " + length(age.negated());
        }
        return age.toMillis() < 1_000 ? "just now" : length(age) + " ago";
    }

    /** Null for never. */
    static String heard(@Nullable Long millisAgo) {
        return millisAgo == null ? "never heard" : ago(Duration.ofMillis(millisAgo));
    }

    /** In the largest unit of which there are a few. */
    static String length(Duration length) {
        double seconds = length.toMillis() / 1_000.0;
        if (seconds < 10) {
            return String.format(Locale.ROOT, "%.1f s", seconds);
        } else if (seconds < 120) {
            return Math.round(seconds) + " s";
        } else if (seconds < 7_200) {
            return Math.round(seconds / 60) + " min";
        }
        return seconds < 172_800 ? Math.round(seconds / 3_600) + " h" : Math.round(seconds / 86_400) + " days";
    }
}
