package dev.confab.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.access.Denial;
import dev.confab.access.Right;
import dev.confab.internal.state.Client;
import dev.confab.internal.state.access.MissingRight;
import dev.confab.testing.LogCapture;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DenialTableTest {

    private static final Instant NOW = Client.NOON;

    private boolean isLeader = true;
    private final DenialTable table = new DenialTable("denial-test", () -> isLeader);

    @Test
    void shouldCountAndListTheMostRecentFirst() {
        add("a", NOW);
        add("b", NOW);
        add("a", NOW.plusSeconds(1));

        assertThat(table.list())
                .containsExactly(
                        new Denial("user:bob", "a", Right.WRITE, false, 2, NOW.plusSeconds(1)),
                        new Denial("user:bob", "b", Right.WRITE, false, 1, NOW));
    }

    @Test
    void shouldDropTheLineThatWasCountedLongestAgo() {
        isLeader = false;

        IntStream.rangeClosed(0, DenialTable.LINES_MAX).forEach(i -> add("ns" + i, NOW));

        assertThat(table.list())
                .hasSize(DenialTable.LINES_MAX)
                .noneMatch(denial -> denial.namespace().equals("ns0"));
    }

    @Test
    void shouldLogEachLineOnceAndOnlySoManyInAPeriod() {
        try (LogCapture capture = new LogCapture()) {
            IntStream.rangeClosed(0, DenialTable.LOGGED_MAX).forEach(i -> add("ns" + i, NOW));
            assertThat(logged(capture)).hasSize(DenialTable.LOGGED_MAX);

            IntStream.rangeClosed(0, DenialTable.LOGGED_MAX)
                    .forEach(i -> add("ns" + i, NOW.plus(DenialTable.LOG_PERIOD)));
            isLeader = false;
            add("on-a-follower", NOW.plus(DenialTable.LOG_PERIOD));

            assertThat(logged(capture)).hasSize(DenialTable.LOGGED_MAX + 1);
        }
    }

    private static List<String> logged(LogCapture capture) {
        return capture.lines().stream()
                .filter(line -> line.contains("[denial-test] would have denied"))
                .toList();
    }

    private void add(String namespace, Instant time) {
        table.add(List.of(new MissingRight("user:bob", namespace, Right.WRITE)), false, time);
    }
}
