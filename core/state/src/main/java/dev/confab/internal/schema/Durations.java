package dev.confab.internal.schema;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * Durations in nanoseconds: {@code 300ms}, {@code 1h30m}, {@code -5s}, {@code PT0.3S}. Voters decide by what is accepted here, so it never
 * changes.
 */
public final class Durations {

    private static final int CHARS_MAX = 200;
    private static final int DIGITS_MAX = 18;

    /** Longer ones before those that they begin with; two letters look like a micro sign. */
    private static final String[] UNITS = {"ns", "us", "\u00b5s", "\u03bcs", "ms", "s", "m", "h", "d"};

    private static final long[] NANOS = {
        1, 1_000, 1_000, 1_000, 1_000_000, 1_000_000_000L, 60_000_000_000L, 3_600_000_000_000L, 86_400_000_000_000L
    };

    /** What a {@code Duration} can hold. */
    private static final BigDecimal MAX =
            BigDecimal.valueOf(Long.MAX_VALUE).multiply(BigDecimal.valueOf(1_000_000_000L));

    private Durations() {}

    public static @Nullable BigDecimal nanos(String text) {
        String trimmed = text.trim();
        int from = Numbers.signEnd(trimmed, 0);
        if (trimmed.length() - from > CHARS_MAX || from == trimmed.length()) {
            return null;
        }
        boolean isIso = trimmed.charAt(from) == 'P' || trimmed.charAt(from) == 'p';
        BigDecimal sum = isIso ? iso(trimmed, from + 1) : ofUnits(trimmed, from);
        if (sum == null || !isWhole(sum) || sum.abs().compareTo(MAX) > 0) {
            return null;
        }
        return trimmed.charAt(0) == '-' ? sum.negate() : sum;
    }

    private static boolean isWhole(BigDecimal nanos) {
        return nanos.stripTrailingZeros().scale() <= 0;
    }

    /**
     * Reads numbers with units, such as {@code 1h30m}, from there to the end: each unit once, the largest first.
     *
     * @return nanoseconds, also with a fraction; null if it is anything else
     */
    public static @Nullable BigDecimal ofUnits(String text, int from) {
        BigDecimal sum = BigDecimal.ZERO;
        long larger = Long.MAX_VALUE;
        int at = from;
        while (at < text.length()) {
            int end = Numbers.unsignedEnd(text, at, DIGITS_MAX);
            int unit = end < 0 ? -1 : unitAt(text, Ascii.spacesEnd(text, end));
            if (unit < 0 || NANOS[unit] >= larger) {
                return null;
            }
            sum = sum.add(new BigDecimal(text.substring(at, end)).multiply(BigDecimal.valueOf(NANOS[unit])));
            larger = NANOS[unit];
            at = Ascii.spacesEnd(text, Ascii.spacesEnd(text, end) + UNITS[unit].length());
        }
        return sum;
    }

    private static int unitAt(String text, int at) {
        for (int unit = 0; unit < UNITS.length; unit++) {
            if (text.startsWith(UNITS[unit], at)) {
                return unit;
            }
        }
        return -1;
    }

    /** What ISO 8601 has for days and less, behind its P: {@code 1DT2H3M4.5S}, each part with a sign of its own if need be. */
    private static @Nullable BigDecimal iso(String text, int from) {
        String upper = Ascii.lower(text);
        int time = upper.indexOf('t', from);
        BigDecimal sum = BigDecimal.ZERO;
        int at = from;
        int next = 0;
        while (at < text.length()) {
            if (at == time) {
                next = Math.max(next, 1);
                at++;
            }
            int digits = Numbers.signEnd(text, at);
            int end = Numbers.unsignedEnd(text, digits, DIGITS_MAX);
            int unit = end < 0 || end >= text.length() ? -1 : "dhms".indexOf(upper.charAt(end), next);
            boolean isInPlace = unit == 0 ? time < 0 || at < time : unit > 0 && time >= 0 && at > time;
            boolean isFractionOfOthers =
                    unit < 3 && end >= 0 && text.substring(at, end).indexOf('.') >= 0;
            if (!isInPlace || isFractionOfOthers) {
                return null;
            }
            sum = sum.add(new BigDecimal(text.substring(at, end)).multiply(BigDecimal.valueOf(NANOS[8 - unit])));
            next = unit + 1;
            at = end + 1;
        }
        return next == 0 ? null : sum;
    }
}
