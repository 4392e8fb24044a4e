package dev.confab.internal.settings;

import dev.confab.internal.schema.Durations;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Durations as people write them: {@code 300ms}, {@code 1h30m}, {@code 1.5s}, {@code -5s}, {@code 2 seconds}, and all that {@link Duration#parse} reads. */
final class DurationText {

    private static final int CHARS_MAX = 200;

    /** The units as HOCON and Dropwizard write them out. */
    private static final Pattern WORD =
            Pattern.compile("(?<![a-z])(?:(nano|micro|milli)(?:second)?|second|min(?:ute)?|hour|day)s?(?![a-z])");

    private DurationText() {}

    static Duration parse(String text) {
        String stripped = text.strip();
        int from = stripped.startsWith("-") || stripped.startsWith("+") ? 1 : 0;
        if (stripped.length() == from || stripped.length() - from > CHARS_MAX) {
            throw expected(null);
        }
        try {
            if (stripped.charAt(from) == 'P' || stripped.charAt(from) == 'p') {
                return Duration.parse(stripped);
            }
            Duration sum = ofNanos(Durations.ofUnits(WORD.matcher(stripped).replaceAll(DurationText::unit), from));
            return stripped.startsWith("-") ? sum.negated() : sum;
        } catch (DateTimeException | ArithmeticException e) {
            throw expected(e);
        }
    }

    private static String unit(MatchResult word) {
        String letter = word.group().startsWith("micro") ? "u" : word.group().substring(0, 1);
        return word.group(1) == null ? letter : letter + "s";
    }

    private static Duration ofNanos(@Nullable BigDecimal nanos) {
        if (nanos == null) {
            throw expected(null);
        }
        BigDecimal[] parts = nanos.divideAndRemainder(BigDecimal.valueOf(1_000_000_000L));
        return Duration.ofSeconds(parts[0].longValueExact(), parts[1].longValueExact());
    }

    private static IllegalArgumentException expected(@Nullable Exception cause) {
        return new IllegalArgumentException(
                "expected a duration such as 300ms, 1h30m or PT0.3S (units d h m s ms us ns, largest first)", cause);
    }
}
