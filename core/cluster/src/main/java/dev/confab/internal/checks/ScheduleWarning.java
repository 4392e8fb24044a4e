package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import dev.confab.internal.state.Assignment;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Namespace;
import dev.confab.internal.state.ScheduledKeys;
import dev.confab.internal.state.ScheduledKeys.Edit;
import dev.confab.internal.state.ScheduledKeys.Schedule;
import dev.confab.internal.state.State;
import dev.confab.internal.text.ReleasedText;
import dev.confab.internal.text.ShellLine;
import dev.confab.model.ImportMode;
import dev.confab.model.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns a writer of the scheduled changes that will overwrite its keys, in one sentence. That has no colon before a blank, since the
 * console masks what follows one in a text that names a secret.
 */
final class ScheduleWarning implements Check {

    @Override
    public Reach reach(State state, Command command, Instant now) {
        return Reach.warnsIf(Edits.touches(command, namespace -> ScheduledKeys.isAnyIn(state, namespace)));
    }

    @Override
    public List<Found> find(Trial trial) {
        SortedMap<Schedule, List<Edit>> found = scheduledEdits(trial)
                .filter(edit -> !isOwn(edit.schedule(), trial.outcome()))
                .collect(Collectors.groupingBy(
                        Edit::schedule, () -> new TreeMap<>(Schedule.FIRST_DUE), Collectors.toList()));
        return Found.warnings(
                Code.SCHEDULED_OVERWRITE,
                found.entrySet().stream()
                        .limit(1)
                        .map(first -> sentence(trial, first.getKey(), first.getValue(), found.size() - 1)));
    }

    /** A write that replaces a namespace also says which keys it must not have. A rollback names many that it leaves alone. */
    private static Stream<Edit> scheduledEdits(Trial trial) {
        State after = trial.after();
        if (Edits.isRollback(trial.command())) {
            return Edits.namespaces(trial.command())
                    .filter(namespace -> ScheduledKeys.isAnyIn(after, namespace))
                    .flatMap(namespace -> ScheduledKeys.of(after, namespace, changedKeys(trial, namespace)));
        }
        Set<String> replaced = Edits.assignments(trial.command()).stream()
                .filter(each -> each.mode() == ImportMode.REPLACE)
                .map(Assignment::namespace)
                .collect(Collectors.toSet());
        return Stream.concat(
                replaced.stream().flatMap(namespace -> ScheduledKeys.in(after, namespace)),
                trial.written().entrySet().stream()
                        .filter(each -> !replaced.contains(each.getKey()))
                        .flatMap(each -> ScheduledKeys.of(
                                after, each.getKey(), each.getValue().keySet())));
    }

    private static List<String> changedKeys(Trial trial, String namespace) {
        Namespace before = trial.before().namespace(namespace);
        Namespace after = trial.after().namespace(namespace);
        return Stream.concat(before.keys().stream(), after.keys().stream())
                .filter(key -> !Objects.equals(before.value(key), after.value(key)))
                .toList();
    }

    private static boolean isOwn(Schedule schedule, Outcome outcome) {
        return outcome instanceof Outcome.Committed && schedule.revision() == outcome.revision();
    }

    /** As in the list of pending changes, a schedule can be read by whoever may read all its namespaces. */
    private static String sentence(Trial trial, Schedule schedule, List<Edit> edits, int later) {
        String when = " at " + schedule.due()
                + (trial.command() instanceof Command.StartRollout ? ", which can abort this rollout" : "")
                + (later == 0 ? "" : " (" + later + " more after it, see confab pending)");
        if (!schedule.namespaces().stream().allMatch(trial.mayRead())) {
            return "a scheduled change that you may not read is due to overwrite keys of this write" + when
                    + "; an administrator can cancel it";
        }
        SortedMap<String, List<String>> keys = edits.stream()
                .collect(Collectors.groupingBy(
                        Edit::namespace, TreeMap::new, Collectors.mapping(Edit::key, Collectors.toList())));
        return ReleasedText.SCHEDULED_CHANGE.text() + schedule.id() + " of " + schedule.author()
                + " is due to overwrite " + WrittenKeys.names(keys) + when + "; to drop all of it, run "
                + ShellLine.of("confab pending cancel", schedule.id());
    }
}
