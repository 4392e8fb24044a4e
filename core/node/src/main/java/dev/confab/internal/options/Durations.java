package dev.confab.internal.options;

import dev.confab.settings.ValueType;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a duration as settings do ({@code 1.5s}, {@code PT5M}), and also whole units in any order ({@code 30m1h}). */
public final class Durations {

    private static final Pattern PART = Pattern.compile("(\\d{1,9})(ms|s|m|h|d)");
    private static final Map<String, Duration> UNITS = Map.of(
            "ms", Duration.ofMillis(1),
            "s", Duration.ofSeconds(1),
            "m", Duration.ofMinutes(1),
            "h", Duration.ofHours(1),
            "d", Duration.ofDays(1));

    private Durations() {}

    /**
     * Parses a duration.
     *
     * @throws IllegalArgumentException if it is none, or negative
     */
    public static Duration parse(String text) {
        return find(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "a time must be written as 500ms, 1.5s, 30s, 1h30m or 7d, was " + text));
    }

    public static Optional<Duration> find(String text) {
        if (text.matches("(?:" + PART.pattern() + ")++")) {
            return Optional.of(sum(text));
        }
        try {
            return Optional.of(ValueType.of(Duration.class).decode(text)).filter(time -> !time.isNegative());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Duration sum(String text) {
        Duration sum = Duration.ZERO;
        for (Matcher part = PART.matcher(text); part.find(); ) {
            sum = sum.plus(
                    UNITS.getOrDefault(part.group(2), Duration.ZERO).multipliedBy(Long.parseLong(part.group(1))));
        }
        return sum;
    }
}
