package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
final class LineDiffTest {

    private static final List<String> PIECES =
            List.of("a\n", "b\n", "a\r\n", "\n", "\r", "a", "@@ -1,0 \n", "-- \n", "\\\n");

    @Test
    void shouldTurnAnyTextIntoTheOther() {
        for (int seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed);
            String before = text(random.nextInt(40), i -> piece(random));
            String after = text(before.length(), i -> switch (random.nextInt(30)) {
                        case 0 -> "";
                        case 1 -> piece(random);
                        default -> before.substring(i, i + 1);
                    })
                    + text(random.nextInt(2), i -> piece(random));

            for (DiffContext context : DiffContext.values()) {
                assertThat(patched(before, LineDiff.hunks(before, after, context)))
                        .as("seed %d, %s", seed, context)
                        .isEqualTo(after);
            }
        }
    }

    @Test
    @Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void shouldCompareTextsOfOneMebibyteQuickly() {
        String before = "a\n".repeat(1 << 19);
        for (String after : List.of("", "b\n".repeat(1 << 19), text(1 << 19, i -> i % 99 == 50 ? "b\n" : "a\n"))) {
            assertThat(patched(before, LineDiff.hunks(before, after, DiffContext.THREE_LINES))
                            .equals(after))
                    .isTrue();
        }
    }

    @Test
    void shouldShowOneBlockOnlyBeyondTheLimit() {
        assertThat(headersOfChanges(1_500)).hasSize(1_500);
        assertThat(headersOfChanges(1_700)).containsExactly("@@ -3,16997 +3,16997 @@");
    }

    private static List<String> headersOfChanges(int count) {
        String before = text(10 * count, i -> i + "\n");
        return LineDiff.hunks(before, before.replace("5\n", "five\n"), DiffContext.THREE_LINES).stream()
                .filter(line -> line.startsWith("@@"))
                .toList();
    }

    private static String piece(Random random) {
        return PIECES.get(random.nextInt(PIECES.size()));
    }

    private static String text(int count, IntFunction<String> piece) {
        return IntStream.range(0, count).mapToObj(piece).collect(Collectors.joining());
    }

    /** An empty range has the number of the line before it. */
    private static int linesBefore(String header) {
        int comma = header.indexOf(',');
        return Integer.parseInt(header.substring("@@ -".length(), comma)) - (header.startsWith(",0 ", comma) ? 0 : 1);
    }

    /** Applies the hunks as {@code patch} does without fuzz. */
    private static String patched(String text, List<String> hunks) {
        List<String> source = List.of(text.split("(?<=\n)", 0));
        StringBuilder result = new StringBuilder();
        int at = 0;
        for (int i = 0; i < hunks.size(); i++) {
            String line = hunks.get(i);
            boolean lacksBreak = i + 1 < hunks.size() && hunks.get(i + 1).startsWith("\\");
            String content = line.substring(1) + (lacksBreak ? "" : "\n");
            char sign = line.charAt(0);
            while (sign == '@' && at < linesBefore(line)) {
                result.append(source.get(at++));
            }
            if ((sign == ' ' || sign == '-') && !source.get(at++).equals(content)) {
                return "line " + at + " does not match";
            }
            result.append(sign == ' ' || sign == '+' ? content : "");
        }
        return result + String.join("", source.subList(at, source.size()));
    }
}
