package dev.confab.internal.backup;

import static dev.confab.internal.backup.RestoredSchedules.CHANGES_MAX;
import static dev.confab.internal.backup.RestoredSchedules.NAMED_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.state.Command;
import dev.confab.internal.state.Operation;
import dev.confab.testing.CommitHistory;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RestoredSchedulesTest {

    private final CommitHistory history = CommitHistory.founded();
    private final Instant due = history.state().time().plusSeconds(3_600);

    @Test
    void shouldCountWhatIsPastItsLimits() {
        List<Operation> puts = IntStream.rangeClosed(0, CHANGES_MAX)
                .<Operation>mapToObj(i -> new Operation.Put("app", "key" + i, "1"))
                .toList();
        for (int i = 0; i < NAMED_MAX + 2; i++) {
            history.send(new Command.Schedule(List.of(), puts, due.plusSeconds(i)));
        }

        String text = RestoredSchedules.in(history.state(), due.plusSeconds(NAMED_MAX))
                .describe();

        assertThat(text.split("app:key2 and 1 more", -1)).hasSize(NAMED_MAX + 1);
        assertThat(text).contains("2 more schedules come back, of which 1 are overdue");
    }
}
