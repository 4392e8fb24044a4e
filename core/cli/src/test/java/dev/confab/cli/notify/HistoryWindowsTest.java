package dev.confab.cli.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.cli.notify.HistoryWindows.Window;
import dev.confab.history.AuditChange;
import dev.confab.internal.api.message.HistoryMessages.AuditView;
import dev.confab.internal.api.message.HistoryMessages.AuditedCommit;
import dev.confab.internal.api.message.HistoryMessages.Beginning;
import dev.confab.internal.api.message.HistoryMessages.Hole;
import dev.confab.internal.api.message.Problem;
import dev.confab.model.Token;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Against answers that a node of this build gives rarely or never. */
final class HistoryWindowsTest {

    @Test
    void shouldReportTheEndOfARolloutThatTheNodeDoesNotName() {
        HistoryWindows history =
                new HistoryWindows((since, upTo, commits) -> page(6, 7, List.of(), Beginning.FOUNDING));
        Position position = Position.of("shop", "prod", Token.NOWHERE);
        Scope scope = new Scope("prod", "proposals", false);

        Window<List<Event>> window =
                history.after(5, 7, commit -> CommitEvents.of(commit, id -> List.of(), scope, position));

        assertThat(window.gap()).isEmpty();
        assertThat(window.entries().stream().flatMap(List::stream).map(Event::summary))
                .containsExactly("Revision 6: a rollout ended in prod/a", "Revision 7: a rollout ended in prod/a");
    }

    @Test
    void shouldReportOnlyTheCommitThatIsTooLargeForTheNode() {
        HistoryWindows history = new HistoryWindows((since, upTo, commits) -> {
            long from = since + 1;
            long to = upTo;
            if (from <= 7 && to >= 7) {
                throw new Problem(Problem.Type.LIMIT_EXCEEDED, "too large");
            }
            return page(from, to, List.of(), Beginning.FOUNDING);
        });

        assertThat(after(history, 5, 20)).isEqualTo(new Window<>(List.of(6L), Optional.empty(), 6));
        assertThat(after(history, 6, 20)).isEqualTo(new Window<>(List.of(), Optional.of(new Hole(7, 7)), 7));
        assertThat(after(history, 7, 20).upTo()).isEqualTo(20);
    }

    @Test
    void shouldReportOnlyTheHolesAfterThePosition() {
        HistoryWindows history = new HistoryWindows(
                (since, upTo, commits) -> page(9, 9, List.of(new Hole(2, 3), new Hole(5, 8)), Beginning.FOUNDING));

        assertThat(after(history, 6, 9).gap()).contains(new Hole(7, 8));
        assertThat(after(history, 8, 9).gap()).isEmpty();
    }

    @Test
    void shouldReportALongGapOnce() {
        long begins = 10L * HistoryWindows.WINDOW_REVISIONS;
        HistoryWindows history = new HistoryWindows(
                (since, upTo, commits) -> page(1, 0, List.of(), new Beginning(begins, Optional.empty())));

        assertThat(after(history, 5, begins + 3))
                .isEqualTo(new Window<>(List.of(), Optional.of(new Hole(6, begins - 1)), begins - 1));
    }

    @Test
    void shouldWaitForANodeThatFetchesItsHistoryBeforeItReportsAGap() {
        HistoryWindows history =
                new HistoryWindows((since, upTo, commits) -> page(9, 9, List.of(new Hole(7, 8)), Beginning.FOUNDING));
        Supplier<Window<Long>> next = () -> history.afterWaiting(6, 9, AuditedCommit::revision, () -> false);

        for (int i = 0; i < HistoryWindows.HISTORY_WAITS_MAX; i++) {
            assertThatThrownBy(next::get).hasMessageContaining("still fetching");
        }

        assertThat(next.get().gap()).contains(new Hole(7, 8));
    }

    private static Window<Long> after(HistoryWindows history, long since, long head) {
        return history.after(since, head, AuditedCommit::revision);
    }

    /** Each of its commits removes a candidate. */
    private static AuditView page(long from, long to, List<Hole> holes, Beginning begins) {
        List<AuditChange> changes =
                List.of(new AuditChange("candidate", "prod/a", "k", Optional.of("1"), Optional.empty()));
        List<AuditedCommit> commits = LongStream.iterate(to, revision -> revision >= from, revision -> revision - 1)
                .mapToObj(revision ->
                        new AuditedCommit(revision, Instant.EPOCH, "ann", "n", "", changes, Map.of(), false))
                .toList();
        return new AuditView(commits, holes, Optional.empty(), Optional.of(begins), Optional.empty());
    }
}
