package dev.confab.internal.flags;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.SeededTest;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever is written, the parser returns rules or points at a mistake, and does so soon. */
@Tag("slow")
final class FlagParserFuzzTest {

    private static final List<String> SHREDS = List.of(
            ";|,|\"|\"\"|=|!|<|>|%|(|*|${|}|$|:|.|-|+|v| for | by | if | and |0|100|99999999999|1e9|\0|\n|\ud83d|\u00a0|'"
                    .split("\\|", -1));

    @SeededTest(10)
    void shouldParseOrPointAtAMistake(long seed) {
        Random random = new Random(seed);
        RandomFlags flags = new RandomFlags(random);
        int parsed = 0;
        for (int round = 0; round < 5_000; round++) {
            StringBuilder text = new StringBuilder(flags.text(flags.flag()));
            for (int edits = random.nextInt(1, 4); edits > 0; edits--) {
                int at = random.nextInt(text.length() + 1);
                String shred = random.nextInt(4) == 0 ? "" : SHREDS.get(random.nextInt(SHREDS.size()));
                text.replace(at, at + random.nextInt(random.nextInt(10) == 0 ? 500 : 3), shred);
            }
            parsed += isValid(text.toString()) ? 1 : 0;
        }
        assertThat(parsed).as("both outcomes are common").isBetween(250, 4_750);
    }

    /** Ten times the text may take 40 times as long; a quadratic parser would take 100 times. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            'a if id = x'   | ',u#'            | '; b'
            'a if id = x'   | ',u#*'           | '; b'
            'a if id = x'   | ' and l# > 1'    | '; b'
            'a for 0%'      | ',v# for 0%'     | '; b'
            '"'             | '""x""x""'       | '"'
            'a'             | '$$$$$$$$'       | ''
            'a if id = '    | '${${${${'       | ''
            'a if n > v1-a' | '.a.a.a.a'       | '; b'
            'a for 1.'      | '00000000'       | '%; b'
            'a'             | '(((((((('       | ''
            """)
    void shouldTakeLinearTime(String head, String repeated, String tail) {
        String usual = head + repeat(repeated, 8_000) + tail;
        String large = head + repeat(repeated, 80_000) + tail;

        assertThat(leastNanos(large)).isLessThan(40 * Math.max(leastNanos(usual), 1_000_000));
    }

    private static String repeat(String pattern, int times) {
        return IntStream.range(0, times)
                .mapToObj(i -> pattern.replace("#", Integer.toString(i)))
                .collect(joining());
    }

    /** Processor time, which a busy machine does not lengthen. */
    private static long leastNanos(String text) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return LongStream.range(0, 3)
                .map(run -> {
                    long before = threads.getCurrentThreadCpuTime();
                    isValid(text);
                    return threads.getCurrentThreadCpuTime() - before;
                })
                .min()
                .orElseThrow();
    }

    private static boolean isValid(String text) {
        FlagText parsed;
        try {
            parsed = FlagText.parse(text);
        } catch (FlagSyntaxException e) {
            assertThat(e.index()).as(() -> text).isBetween(0, text.length());
            assertThat(e.getMessage()).hasSizeLessThan(500).doesNotContain("\n", "\0");
            return false;
        }
        assertThat(parsed.warnings()).hasSizeLessThan(10);
        assertThat(FlagText.parse(String.join(";", parsed.lines())).values()).isEqualTo(parsed.values());
        return true;
    }
}
