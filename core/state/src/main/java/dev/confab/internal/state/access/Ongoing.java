package dev.confab.internal.state.access;

import dev.confab.internal.state.ScheduleIndex;
import dev.confab.internal.state.State;
import dev.confab.internal.state.rollout.RolloutRecord;
import dev.confab.internal.state.rollout.Rollouts;
import dev.confab.model.Pending;
import java.util.List;
import java.util.function.Predicate;

/**
 * What goes on after a grant is revoked, because it was checked when it was made. Each item names its author. Immutable.
 *
 * @param rollouts the open ones, sorted by their last change
 * @param pending scheduled changes and temporary values, sorted by due time
 */
public record Ongoing(List<RolloutRecord> rollouts, List<Pending> pending) {

    /** Returns all that changes a namespace which a grant for {@code granted} covers, whoever made it. */
    public static Ongoing under(State state, String granted) {
        return in(state, namespace -> Grants.covers(granted, namespace));
    }

    /** Returns all that changes one of those namespaces. */
    public static Ongoing in(State state, Predicate<String> namespaces) {
        return new Ongoing(
                Rollouts.open(state).stream()
                        .filter(rollout -> rollout.namespaces().stream().anyMatch(namespaces))
                        .toList(),
                ScheduleIndex.pending(state).stream()
                        .filter(pending -> pending.namespaces().stream().anyMatch(namespaces))
                        .toList());
    }
}
