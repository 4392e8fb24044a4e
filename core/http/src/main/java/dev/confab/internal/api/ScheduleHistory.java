package dev.confab.internal.api;

import dev.confab.history.AuditChange;
import dev.confab.history.HistoryPage;
import dev.confab.history.PastCommit;
import dev.confab.history.PastCommit.KeyStep;
import dev.confab.internal.api.message.HistoryMessages.ChangeView;
import dev.confab.internal.api.message.HistoryMessages.PastSchedule;
import dev.confab.internal.api.message.HistoryMessages.ScheduleCommit;
import dev.confab.internal.api.message.HistoryMessages.SchedulePage;
import dev.confab.internal.api.message.HistoryMessages.ScheduledChange;
import dev.confab.internal.history.SealedAudit;
import dev.confab.internal.state.ListKeys;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.ScheduleEvent;
import dev.confab.internal.state.SystemNamespaces;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The commits that made or ended scheduled changes, each with the part that the caller may read. The cluster stores all schedules in one
 * namespace, so this looks through those of all tenants, up to {@link HistoryPager#SCANNED_MAX} for a page. Used once.
 */
final class ScheduleHistory {

    private final Call call;
    private final Optional<String> namespace;
    private final Optional<String> key;

    private ScheduleHistory(Call call) {
        this.call = call;
        this.namespace = call.query().find("of").map(call::requireReadable);
        this.key = call.query().find("key");
    }

    static Record page(Call call) {
        HistoryPager.awaitUpTo(call);
        return new ScheduleHistory(call).read();
    }

    private SchedulePage read() {
        List<ScheduleCommit> commits = new ArrayList<>();
        HistoryPager pager = new HistoryPager(call, SystemNamespaces.SCHEDULED, null);
        while (pager.hasRoom()) {
            HistoryPage page = call.node().history().page(SystemNamespaces.SCHEDULED, null, pager.nextPiece());
            for (PastCommit commit : page.commits()) {
                List<PastSchedule> schedules = commit.changes().stream()
                        .flatMap(step -> schedule(commit, step).stream())
                        .toList();
                if (!schedules.isEmpty() && pager.admit(commit.revision(), texts(schedules))) {
                    String reason = new NoteTexts(call).reasonOf(commit.revision(), commit.reason());
                    commits.add(
                            new ScheduleCommit(commit.revision(), commit.time(), commit.author(), reason, schedules));
                }
            }
            pager.goOnAt(page.next(), page.oldestReadable());
        }
        return new SchedulePage(commits, pager.next());
    }

    private static Stream<ChangeView> texts(List<PastSchedule> schedules) {
        return schedules.stream()
                .flatMap(schedule -> schedule.changes().stream())
                .map(change -> new ChangeView(change.key(), Optional.empty(), change.after()));
    }

    private Optional<PastSchedule> schedule(PastCommit commit, KeyStep step) {
        return ScheduleEvent.of(step.oldValue(), step.newValue(), commit.time(), commit.reason())
                .map(event -> new PastSchedule(
                        step.key(),
                        event.kind().name().toLowerCase(Locale.ROOT),
                        event.due(),
                        event.author(),
                        event.reason(),
                        event.operations().stream()
                                .filter(this::isShown)
                                .map(this::change)
                                .toList()))
                .filter(schedule -> !schedule.changes().isEmpty());
    }

    private boolean isShown(Operation operation) {
        String name = operation.namespace();
        String list = ListKeys.listOfWhole(operation.key());
        return !SystemNamespaces.isReserved(name)
                && namespace.map(name::equals).orElseGet(() -> call.mayRead(name))
                && key.map(asked -> asked.equals(operation.key()) || (list != null && ListKeys.isIn(list, asked)))
                        .orElse(true);
    }

    private ScheduledChange change(Operation operation) {
        AuditChange stored = new AuditChange(
                "value",
                operation.namespace(),
                operation.key(),
                Optional.empty(),
                Optional.ofNullable(operation.newValue()));
        return new ScheduledChange(
                operation.namespace(),
                operation.key(),
                new SealedAudit(call.state()).hide(stored).after());
    }
}
