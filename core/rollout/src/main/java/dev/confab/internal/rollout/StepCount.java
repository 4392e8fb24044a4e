package dev.confab.internal.rollout;

import dev.confab.internal.state.rollout.RolloutPlan;
import dev.confab.rollout.Step;
import java.util.ArrayList;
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
    private final List<List<NodeRun>> running = new ArrayList<>(); // also those that are silent
    private final Set<NodeRun> counted = new HashSet<>();
    private final long holdersMax;

    /** @param responds which of the running nodes without the candidates count */
    StepCount(RolloutPlan plan, Step step, Fleet fleet, Predicate<NodeRun> responds) {
        this.plan = plan;
        this.step = step;
        this.stepsSoFar = Stream.concat(plan.steps().stream().takeWhile(each -> !each.equals(step)), Stream.of(step))
                .toList();
        this.isForAll = stepsSoFar.contains(Step.percent(100));
        List<NodeRun> all =
                Stream.concat(fleet.living(), fleet.restarting().stream()).toList();
        NodeRun.Reach highest = highest(all);
        long spares = 0;
        for (List<NodeRun> runs : all.stream()
                .collect(Collectors.groupingBy(run -> run.application))
                .values()) {
            // An application of the same name can run in another environment. A holder that starts has not said yet
            // what it reads.
            NodeRun.Reach own = highest(runs);
            Predicate<NodeRun> isAlike = run -> isForAll || run.reach == own || run.reach == NodeRun.Reach.UNKNOWN;
            running.add(runs.stream()
                    .filter(run -> !run.hasEnded && (run.isIncluded || isAlike.test(run)))
                    .toList());
            List<NodeRun> alike = runs.stream()
                    .filter(run -> run.isIncluded
                            ? isAlike.test(run) || fleet.isYoung(run)
                            : isAlike.test(run) && run.reach != NodeRun.Reach.UNKNOWN && responds.test(run))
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
        return instances.values().stream()
                .filter(runs -> runs.stream().anyMatch(this::counts))
                .toList();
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

    /** For each application whose several instances are all holders, those that may return to the stable values. */
    List<List<NodeRun>> withoutSpare(Set<NodeRun> holders) {
        return running.stream()
                .filter(runs -> runs.size() > 1 && holders.containsAll(runs))
                .map(runs -> runs.stream().filter(run -> !isAskedFor(run)).toList())
                .filter(runs -> !runs.isEmpty())
                .toList();
    }

    private boolean isAskedFor(NodeRun run) {
        return isForAll || (step.label().isPresent() && plan.reaches(step, run.labels()));
    }
}
