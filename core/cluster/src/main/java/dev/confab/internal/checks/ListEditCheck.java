package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import dev.confab.internal.state.Assignment;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.ListEdits;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.model.ImportMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Gives the warnings of {@link ListEdits}. A schedule or a rollout is judged by what it would do now. */
final class ListEditCheck implements Check {

    /** {@link ListCheck} reaches all updates of lists. */
    @Override
    public Reach reach(State state, Command command, Instant now) {
        return Reach.warnsIf(
                !(command instanceof Command.Update) || Edits.touches(command, SystemNamespaces::isExpiry));
    }

    @Override
    public List<Found> find(Trial trial) {
        if (!trial.isCommitted()) {
            return List.of();
        }
        Instant time = trial.command() instanceof Command.Schedule schedule ? schedule.due() : Instant.MIN;
        long revision =
                trial.isDeferred() ? trial.edited().revision() : trial.outcome().revision();
        return Found.warnings(
                Code.LIST_EDIT,
                namedKeys(trial.before(), trial.command()).entrySet().stream()
                        .flatMap(keys -> new ListEdits(trial.before(), trial.edited(), revision, keys.getKey())
                                .warnings(keys.getValue(), time).stream()));
    }

    private static Map<String, List<String>> namedKeys(State before, Command command) {
        Map<String, List<String>> keys = new TreeMap<>();
        Edits.forEach(
                command,
                (namespace, key, value) -> keys.computeIfAbsent(namespace, any -> new ArrayList<>())
                        .add(key));
        for (Assignment assignment : Edits.assignments(command)) {
            if (assignment.mode() == ImportMode.REPLACE) { // it ends the temporary values that it does not name too
                keys.computeIfAbsent(assignment.namespace(), any -> new ArrayList<>())
                        .addAll(before.namespace(SystemNamespaces.expiry(assignment.namespace()))
                                .keys());
            }
        }
        if (command instanceof Command.ControlRollout control) {
            for (String name : Rollouts.find(before, control.id())
                    .map(RolloutRecord::namespaces)
                    .orElse(List.of())) {
                keys.put(name, List.copyOf(Rollouts.candidates(before, name).keySet()));
            }
        }
        return keys;
    }
}
