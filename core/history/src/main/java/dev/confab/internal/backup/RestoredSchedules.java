package dev.confab.internal.backup;

import dev.confab.internal.state.ScheduleIndex;
import dev.confab.internal.state.State;
import dev.confab.model.Pending;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What every restore, recovery and founding says about scheduled changes, because a cancellation may be among the lost writes. Immutable.
 *
 * @param all sorted by due time, so the overdue ones are first
 */
public record RestoredSchedules(List<Pending.Scheduled> all, Instant now) {

    static final int NAMED_MAX = 20;
    static final int CHANGES_MAX = 3;

    public static RestoredSchedules in(State kept, Instant now) {
        List<Pending.Scheduled> all = ScheduleIndex.pending(kept).stream()
                .filter(Pending.Scheduled.class::isInstance)
                .map(Pending.Scheduled.class::cast)
                .toList();
        // The log's time never goes back.
        return new RestoredSchedules(all, now.isAfter(kept.time()) ? now : kept.time());
    }

    /** A sentence for each, without values, to be appended to another sentence; empty if there are none. */
    public String describe() {
        String named = all.stream().limit(NAMED_MAX).map(this::describe).collect(Collectors.joining());
        if (all.size() <= NAMED_MAX) {
            return named;
        }
        long overdue = all.stream().skip(NAMED_MAX).filter(this::isOverdue).count();
        return named + ". " + (all.size() - NAMED_MAX) + " more schedules come back, of which " + overdue
                + " are overdue; confab pending lists them, and confab history those that have taken effect";
    }

    private String describe(Pending.Scheduled schedule) {
        List<String> changes = schedule.changes();
        String name = ". The schedule " + schedule.id() + " ("
                + changes.stream().limit(CHANGES_MAX).collect(Collectors.joining(", "))
                + (changes.size() > CHANGES_MAX ? " and " + (changes.size() - CHANGES_MAX) + " more)" : ")");
        return isOverdue(schedule)
                ? name + " is overdue: it was due at " + schedule.due()
                        + ", and takes effect as soon as the epoch begins; undo it if it had been cancelled or overwritten"
                : name + " comes back and is due at " + schedule.due() + "; cancel it again if you had cancelled it";
    }

    private boolean isOverdue(Pending schedule) {
        return !schedule.due().isAfter(now);
    }
}
