package dev.confab.internal.state.rollout;

import dev.confab.internal.state.Change;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.rollout.RolloutPhase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** The changes by which rollouts are written into a state. */
final class RolloutChanges {

    private RolloutChanges() {}

    static List<Change> started(State state, RolloutRecord rollout, Collection<Operation> operations) {
        List<Change> changes = new ArrayList<>(updated(state, rollout));
        if (!rollout.plan().labelSteps().isEmpty()) {
            changes.add(
                    state.change(SystemNamespaces.ROLLOUT_LABELS, rollout.id(), RolloutText.ofLabels(rollout.plan())));
        }
        for (Operation operation : operations) {
            changes.add(state.change(
                    SystemNamespaces.candidates(operation.namespace()),
                    operation.key(),
                    RolloutText.ofCandidate(operation.newValue())));
        }
        return changes;
    }

    static List<Change> updated(State state, RolloutRecord rollout) {
        return List.of(state.change(SystemNamespaces.ROLLOUTS, rollout.id(), RolloutText.of(rollout)));
    }

    /** Makes the candidates the stable values. A key that has its value already keeps its version. */
    static List<Change> promoted(State state, RolloutRecord rollout) {
        List<Change> changes = new ArrayList<>();
        for (String namespace : rollout.namespaces()) {
            Rollouts.candidates(state, namespace).forEach((key, value) -> {
                if (!Objects.equals(value, state.namespace(namespace).value(key))) {
                    changes.add(state.change(namespace, key, value));
                }
            });
        }
        return changes;
    }

    /** Removes their candidates, and moves their records to the ended ones, of which the oldest make room. */
    static List<Change> ended(State state, Collection<RolloutRecord> rollouts) {
        List<Change> changes = new ArrayList<>();
        for (RolloutRecord rollout : rollouts) {
            changes.add(state.change(SystemNamespaces.ROLLOUTS, rollout.id(), null));
            changes.add(state.change(SystemNamespaces.ENDED_ROLLOUTS, rollout.id(), RolloutText.of(rollout)));
            for (String namespace : rollout.namespaces()) {
                if (rollout.progress().phase() == RolloutPhase.ABORTED) {
                    changes.addAll(RolloutNotes.ofAbort(state, rollout.id(), namespace));
                }
                String candidates = SystemNamespaces.candidates(namespace);
                state.namespace(candidates).keys().forEach(key -> changes.add(state.change(candidates, key, null)));
            }
        }
        List<RolloutRecord> earlier = Rollouts.ended(state);
        earlier.stream()
                .limit(Math.max(0, earlier.size() + rollouts.size() - Rollouts.ENDED_MAX))
                .forEach(old -> {
                    changes.add(state.change(SystemNamespaces.ENDED_ROLLOUTS, old.id(), null));
                    if (state.settings().version() >= Rules.LABEL_STEPS
                            && state.namespace(SystemNamespaces.ROLLOUT_LABELS).value(old.id()) != null) {
                        changes.add(state.change(SystemNamespaces.ROLLOUT_LABELS, old.id(), null));
                    }
                });
        return changes;
    }
}
