package dev.confab.internal.rollout;

import dev.confab.internal.state.rollout.RolloutPlan;
import dev.confab.rollout.Step;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes of which one step is a share, for planner, judge and preview. These are the nodes with the highest {@link NodeRun.Reach}, or
 * all at 100 percent. Below that, each application with several instances keeps one on the stable values. Confined to the node loop.
 */
final class StepCount {

    private final RolloutPlan plan;
    private final Step step;
    private final List<Step> stepsSoFar;
    private final boolean isForAll;
    private final Map<String, List<NodeRun>> instances = new TreeMap<>();
    private final Set<NodeRun> counted = new HashSet<>();
    private final long holdersMax;

    /** @param responds which of the running nodes without the candidates count */
    StepCount(RolloutPlan plan, Step step, Fleet fleet, Predicate<NodeRun> responds) {
        this.plan = plan;
        this.step = step;
        this.stepsSoFar = Stream.concat(plan.steps().stream().takeWhile(each -> !each.equals(step)), Stream.of(step))
                .toList();
        this.isForAll = stepsSoFar.contains(Step.percent(100));
        List<NodeRun> all = Stream.concat(fleet.living(), fleet.restarting().stream())
                .filter(run -> run.isIncluded || (run.reach != NodeRun.Reach.UNKNOWN && responds.test(run)))
                .toList();
        NodeRun.Reach highest = highest(all);
        long spares = 0;
        for (List<NodeRun> runs : all.stream()
                .collect(Collectors.groupingBy(run -> run.application))
                .values()) {
            NodeRun.Reach own = highest(runs);
            // An application of the same name can run in another environment. A holder that starts has not said yet
            // what it reads.
            List<NodeRun> alike = runs.stream()
                    .filter(run -> isForAll
                            || run.reach == own
                            || (run.isIncluded && (run.reach == NodeRun.Reach.UNKNOWN || fleet.isYoung(run))))
                    .toList();
            instances.put(runs.get(0).application, alike);
            if (isForAll || own == highest || own == NodeRun.Reach.UNKNOWN) {
                counted.addAll(alike);
                spares += !isForAll && alike.size() > 1 ? 1 : 0;
            }
        }
        this.holdersMax = counted.size() - spares;
    }

    private static NodeRun.Reach highest(List<NodeRun> runs) {
        return runs.stream()
                .map(run -> run.reach)
                .max(Comparator.naturalOrder())
                .orElse(NodeRun.Reach.UNKNOWN);
    }

    boolean counts(NodeRun run) {
        return counted.contains(run);
    }

    long among(Collection<NodeRun> holders) {
        return holders.stream().filter(counted::contains).count();
    }

    /** The nodes that count, by application. */
    List<List<NodeRun>> byApplication() {
        return instances.values().stream().filter(runs -> counts(runs.get(0))).toList();
    }

    /** How many of the nodes that count should have the candidates. */
    long wanted() {
        return wanted(step);
    }

    private long wanted(Step some) {
        return Math.min(some.countOf(counted.size()), holdersMax);
    }

    /**
     * How many of those holders should give the candidates up. Newcomers and scaling down change a share by chance, and a node should
     * not lose a value for a small difference.
     */
    long surplus(Collection<NodeRun> holders) {
        long wanted = stepsSoFar.stream().mapToLong(this::wanted).reduce(0, Math::max);
        long present = among(holders);
        return present > wanted + Math.max(1, wanted / 2) || present == counted.size() ? present - wanted : 0;
    }

    /** Whether that node is the last of several instances that is not among the holders, and has to stay so. */
    boolean isLastSpare(NodeRun run, Set<NodeRun> holders) {
        List<NodeRun> alike = instances.getOrDefault(run.application, List.of());
        return !isAskedFor(run)
                && alike.size() > 1
                && alike.stream().allMatch(other -> other.equals(run) != holders.contains(other));
    }

    /** For each application whose several running instances are all among the holders, those of which one has to give up. */
    List<List<NodeRun>> withoutSpare(Set<NodeRun> holders) {
        return instances.values().stream()
                .map(alike -> alike.stream().filter(run -> !run.hasEnded).toList())
                .filter(running -> running.size() > 1 && holders.containsAll(running))
                .map(running -> running.stream().filter(run -> !isAskedFor(run)).toList())
                .filter(running -> !running.isEmpty())
                .toList();
    }

    private boolean isAskedFor(NodeRun run) {
        return isForAll || (step.label().isPresent() && plan.reaches(step, run.labels()));
    }
}
