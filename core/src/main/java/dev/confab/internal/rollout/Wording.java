package dev.confab.internal.rollout;

import java.time.Duration;
import java.util.Locale;

/** Amounts as notes and previews say them. */
final class Wording {

    private Wording() {}

    static String nodes(long count) {
        return count == 1 ? "1 node" : count + " nodes";
    }

    /** For instance {@code 1m30s}. */
    static String duration(Duration duration) {
        return duration.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }
}
