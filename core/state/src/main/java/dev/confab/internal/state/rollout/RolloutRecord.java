package dev.confab.internal.state.rollout;

import dev.confab.internal.state.Cause;
import dev.confab.rollout.Step;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/**
 * One rollout, without its candidates. Immutable.
 *
 * @param revision the commit that changed this record last
 * @param cause who started it, and why
 * @param namespaces those in which it has candidates, sorted
 */
public record RolloutRecord(
        String id,
        long revision,
        Instant started,
        Cause cause,
        RolloutPlan plan,
        List<String> namespaces,
        RolloutProgress progress) {

    public RolloutRecord {
        namespaces = List.copyOf(namespaces);
    }

    /** The id of the rollout that this commit starts. After a recovery a revision may be given again, so later epochs are part of it. */
    public static String id(long epoch, long revision) {
        return "r" + revision + (epoch > 1 ? "-" + epoch : "");
    }

    RolloutRecord with(RolloutProgress next) {
        return new RolloutRecord(id, revision, started, cause, plan, namespaces, next);
    }

    public boolean isForRequests() {
        return plan.audience().isForRequests();
    }

    /** The place of that node in the order in which nodes get the candidates. */
    public long position(String node) {
        return AudienceHash.position(AudienceHash.of(id), AudienceHash.of(node));
    }

    /** For instance {@code running, step 2 of 3 (10%)}. Part of the reasons of commits, so it changes only with the cluster's rules. */
    public String summary() {
        return summary(RolloutRecord::size);
    }

    /** As {@link #summary}, for a record that was read without the labels of its steps. */
    public String summaryWithoutLabel() {
        return summary(step -> step.label().isPresent() ? "a label" : size(step));
    }

    private String summary(Function<Step, String> size) {
        int step = progress.step();
        List<Step> steps = plan.steps();
        return progress.phase()
                + (step == 0
                        ? ", before the first step"
                        : ", step " + step + " of " + steps.size() + " (" + size.apply(steps.get(step - 1)) + ")");
    }

    private static String size(Step step) {
        return step.isPercent() || step.label().isPresent()
                ? step.toString()
                : step + (step.equals(Step.nodes(1)) ? " node" : " nodes");
    }
}
