package dev.confab.rollout;

import dev.confab.history.Comparison;
import dev.confab.internal.state.rollout.RolloutRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A rollout as one node knows it. Immutable.
 *
 * @param step the number of the present step, from 1; 0 before the first
 * @param observation how long each step is observed
 * @param revision the commit that changed or ended it last
 * @param note why it came to this phase or step: the leader's evidence, or who decided; may be empty
 * @param changes the stable values against the candidates, by namespace; empty after its end
 * @param nodes the living nodes that are to have the candidates, sorted; empty after its end
 * @param otherNodes the other living nodes, each with the reason why not, for people; empty after its end
 * @param here whether this node has the candidates and why, for people; empty after its end
 */
public record RolloutStatus(
        String id,
        RolloutPhase phase,
        int step,
        List<Step> steps,
        Audience audience,
        Duration observation,
        String author,
        String reason,
        Instant started,
        long revision,
        String note,
        SortedMap<String, Comparison> changes,
        List<String> nodes,
        SortedMap<String, String> otherNodes,
        String here) {

    public RolloutStatus {
        steps = List.copyOf(steps);
        changes = Collections.unmodifiableSortedMap(new TreeMap<>(changes));
        nodes = List.copyOf(nodes);
        otherNodes = Collections.unmodifiableSortedMap(new TreeMap<>(otherNodes));
    }

    /** For instance {@code running, step 2 of 3 (10%)}. */
    public String progress() {
        return RolloutRecord.summary(phase, step, steps);
    }

    /** One line, without values. */
    @Override
    public String toString() {
        return "rollout " + id + " to " + audience + ": " + progress() + (note.isEmpty() ? "" : "; " + note);
    }
}
