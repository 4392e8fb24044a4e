package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.cli.node.StatusReport;
import dev.confab.internal.json.Json;
import dev.confab.internal.options.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What is printed, and what is read from a command line. */
class TextsTest {

    @Test
    void shouldAlignColumnsInEveryScript() {
        assertThat(new Table("KEY", "VALUE")
                        .row("\u4f60\u597d", "a")
                        .row("e\u0301", "b")
                        .row("long", "")
                        .toString())
                .isEqualTo("KEY   VALUE\n\u4f60\u597d  a\ne\u0301     b\nlong\n");
    }

    @Test
    void shouldCutOffLongCells() {
        assertThat(new Table("KEY").row("\uD83D\uDE00".repeat(200)).toString())
                .isEqualTo("KEY\n" + "\uD83D\uDE00".repeat(Table.CELL_MAX - 1) + "…\n");
    }

    @Test
    void shouldWriteJsonOnOneLine() {
        assertThat(Json.write(Json.object(
                        "text",
                        "\"\\\n\u4f60",
                        "none",
                        Optional.empty(),
                        "null",
                        null,
                        "list",
                        List.of(1, true, Json.object()))))
                .isEqualTo("{\"text\":\"\\\"\\\\\\n\u4f60\",\"list\":[1,true,{}]}");
    }

    @Test
    void shouldReadTimes() {
        assertThat(Durations.parse("1h30m")).isEqualTo(Duration.ofMinutes(90));
        assertThat(Durations.parse("500ms")).isEqualTo(Duration.ofMillis(500));
        assertThat(Durations.parse("1.5s")).isEqualTo(Duration.ofMillis(1500));
        assertThat(Durations.parse("PT5M")).isEqualTo(Durations.parse("5 m"));
        assertThat(Durations.parse("30m1h1h")).isEqualTo(Duration.ofMinutes(150));
        for (String wrong : List.of("", "5", "-5m", "m5", "1w")) {
            assertThatThrownBy(() -> Durations.parse(wrong)).hasMessageContaining("30s");
        }
    }

    @Test
    void shouldFixAMomentThatIsATime() {
        assertThat(PastMoment.fixed("42")).isEqualTo("42");
        assertThat(PastMoment.fixed("release-7")).isEqualTo("release-7");
        assertThat(PastMoment.fixed("2026-12-24T19:00:00+01:00")).isEqualTo("2026-12-24T18:00:00Z");
        assertThat(Instant.parse(PastMoment.fixed("1h ago")))
                .isBetween(Instant.now().minusSeconds(3700), Instant.now().minusSeconds(3500));
        assertThatThrownBy(() -> PastMoment.fixed("2026-12-24T19")).hasMessageContaining("2026-12-24T18:00:00Z");
    }

    @Test
    void shouldPrintALimitedNumberOfProblemsEachOnOneLineAndWithoutPasswords() {
        List<String> problems = Collections.nCopies(StatusReport.LINES_MAX + 2, "cannot parse\nredis://app:hunter2@db");

        assertThat(StatusReport.lines("problem: ", problems))
                .hasLineCount(StatusReport.LINES_MAX + 1)
                .startsWith("problem: cannot parse\\nredis://app:")
                .doesNotContain("hunter2")
                .endsWith("2 more, see --json\n");
    }
}
