package dev.confab.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.schema.Kinds;
import dev.confab.schema.ValueKind;
import dev.confab.settings.ByteSize;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Locale;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What rules accept, settings can read, and the other way round; of ISO durations rules take only what is usual, and no units in words. And both read what the
 * grammar says, which is written down here once more, as patterns.
 */
class SameTextsTest {

    private static final int TEXTS = 40_000;
    private static final String NUMBER = "(\\d{1,18}(?:\\.\\d{1,9})?)\\s*";
    private static final Pattern DURATION = Pattern.compile("([-+]?)(?=\\d)"
            + Stream.of("d", "h", "m(?!s)", "s", "ms", "(?:us|\u00b5s|\u03bcs)", "ns")
                    .map(unit -> "(?:" + NUMBER + unit + "\\s*)?")
                    .collect(Collectors.joining()));
    private static final long[] NANOS = {
        86_400_000_000_000L, 3_600_000_000_000L, 60_000_000_000L, 1_000_000_000L, 1_000_000L, 1_000L, 1L
    };
    private static final Pattern SIZE = Pattern.compile("(?i)(\\d{1,19}(?:\\.\\d{1,9})?)\\s*(?:([kmgt])(i?))?b?");

    @ParameterizedTest
    @CsvSource({
        "DURATION, '0|1|30|999999999999999999|1.5|.5|1.|ns|us|ms|s|m|h|d|min|\u00b5s| |-|+|P|PT|T|p|t|D|H|M|S|1,5|\t|\u0660'",
        "SIZE,     '0|512|1.5|0.3|9223372036854775807|9223372036854775808|.|B|kB|KB|KiB|mib|GB|TiB|b|i| |-|\u0661|\u212a'",
        "DECIMAL,  '0|1|12|.|-|+|e|E|e5|e-1001|E+1000|NaN|f|x| |\u0660|1e|00'",
        "INTEGER,  '0|1|12|-|+|.|e| |\u0660|00|x'"
    })
    @Tag("slow")
    void shouldAgree(ValueKind kind, String pieces) {
        Random random = new Random(1);
        String[] all = pieces.split("\\|");
        int accepted = 0;
        for (int i = 0; i < TEXTS; i++) {
            StringBuilder text = new StringBuilder();
            for (int piece = random.nextInt(6); piece >= 0; piece--) {
                text.append(all[random.nextInt(all.length)]);
            }
            boolean expected = reads(kind, text.toString());
            boolean isAccepted = Kinds.accepts(kind, text.toString());
            boolean mayDiffer = kind == ValueKind.DURATION && text.toString().matches("(?is).*(p|min).*") && expected;
            assertThat(isAccepted || mayDiffer).as("%s <%s>", kind, text).isEqualTo(expected);
            accepted += isAccepted ? 1 : 0;
        }
        assertThat(accepted).isBetween(300, TEXTS - 300);
    }

    @Test
    void shouldReadDurationsAsTheGrammarSays() {
        compare(
                "0|1|30|106751991167300|999999999999999999|1.5|.|ns|us|ms|s|m|h|d|\u00b5s| |-|\t|\u2003|\u0001",
                text -> {
                    Matcher matcher = DURATION.matcher(text.strip());
                    if (!matcher.matches()) {
                        return null;
                    }
                    BigDecimal sum = BigDecimal.ZERO;
                    for (int unit = 0; unit < NANOS.length; unit++) {
                        String number = matcher.group(unit + 2);
                        sum = sum.add(new BigDecimal(number == null ? "0" : number)
                                .multiply(BigDecimal.valueOf(NANOS[unit])));
                    }
                    BigDecimal[] parts = sum.divideAndRemainder(BigDecimal.valueOf(1_000_000_000L));
                    Duration duration = Duration.ofSeconds(parts[0].longValueExact(), parts[1].longValueExact());
                    return matcher.group(1).equals("-") ? duration.negated() : duration;
                },
                DurationText::parse);
    }

    @Test
    void shouldReadSizesAsTheGrammarSays() {
        compare(
                "0|512|1.5|0.3|9223372036854775807|.|B|k|K|M|G|T|i|b| |-|\t|\u2003|\u0001|\u212a",
                text -> {
                    Matcher matcher = SIZE.matcher(text.strip());
                    if (!matcher.matches()
                            || matcher.group(2) != null
                                    && !text.strip().toLowerCase(Locale.ROOT).endsWith("b")) {
                        return null;
                    }
                    int power = matcher.group(2) == null
                            ? 0
                            : "kmgt".indexOf(matcher.group(2).toLowerCase(Locale.ROOT)) + 1;
                    BigDecimal unit = BigDecimal.valueOf("i".equalsIgnoreCase(matcher.group(3)) ? 1024 : 1000)
                            .pow(power);
                    return new ByteSize(
                            new BigDecimal(matcher.group(1)).multiply(unit).longValueExact());
                },
                ByteSize::parse);
    }

    /** Both give the same for each text, or both refuse it. */
    private static void compare(String pieces, Function<String, Object> grammar, Function<String, Object> reader) {
        Random random = new Random(2);
        String[] all = pieces.split("\\|");
        int accepted = 0;
        for (int i = 0; i < TEXTS; i++) {
            String text = Stream.generate(() -> all[random.nextInt(all.length)])
                    .limit(1 + random.nextInt(7))
                    .collect(Collectors.joining());
            Object expected = orNull(grammar, text);
            assertThat(orNull(reader, text)).as("<%s>", text).isEqualTo(expected);
            accepted += expected == null ? 0 : 1;
        }
        assertThat(accepted).isBetween(300, TEXTS - 300);
    }

    private static @Nullable Object orNull(Function<String, Object> reader, String text) {
        try {
            return reader.apply(text);
        } catch (IllegalArgumentException | ArithmeticException e) {
            return null;
        }
    }

    private static boolean reads(ValueKind kind, String text) {
        Consumer<String> reader = switch (kind) {
            case DURATION -> DurationText::parse;
            case SIZE -> ByteSize::parse;
            case DECIMAL -> one -> ScalarTypes.of(BigDecimal.class).decode(one);
            default -> one -> ScalarTypes.of(BigInteger.class).decode(one);
        };
        try {
            reader.accept(text);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
