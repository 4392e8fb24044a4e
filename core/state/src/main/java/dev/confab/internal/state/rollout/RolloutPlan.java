package dev.confab.internal.state.rollout;

import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Who gets the candidates of a rollout, in which steps. Immutable.
 *
 * @param observation how long each step is observed, in whole milliseconds
 */
public record RolloutPlan(Audience audience, List<Step> steps, Duration observation) {

    static final int STEPS_MAX = 100;

    private static final Duration OBSERVATION_MAX = Duration.ofDays(30);

    public RolloutPlan {
        steps = List.copyOf(steps);
        if (steps.isEmpty() || steps.size() > STEPS_MAX) {
            throw new IllegalArgumentException("a rollout must have 1 to " + STEPS_MAX + " steps, had " + steps.size()
                    + "; for instance steps(Step.percent(10), Step.percent(50))");
        }
        if (audience.isForRequests() && !steps.stream().allMatch(Step::isPercent)) {
            throw new IllegalArgumentException("steps for requests must be in percent, were " + steps);
        }
        requireLabelsLast(steps);
        requireGrowing(withCountsForLabels(steps), steps);
        if (observation.compareTo(Duration.ofMillis(1)) < 0 || observation.compareTo(OBSERVATION_MAX) > 0) {
            throw new IllegalArgumentException(
                    "a step must be observed for 1 ms to " + OBSERVATION_MAX.toDays() + " days, was " + observation);
        }
        observation = Duration.ofMillis(observation.toMillis());
    }

    private static void requireLabelsLast(List<Step> steps) {
        List<Step> rest =
                steps.stream().dropWhile(step -> step.label().isEmpty()).toList();
        if (rest.stream().filter(step -> step.label().isPresent()).distinct().count() < rest.size()) {
            throw new IllegalArgumentException(
                    "a step with a label may be followed only by steps with different labels, but the steps were "
                            + steps + "; the promotion after the last step reaches all other nodes");
        }
    }

    /** Replaces each label by the next larger count of nodes, which older releases can read. */
    static List<Step> withCountsForLabels(List<Step> steps) {
        List<Step> sizes = new ArrayList<>();
        long count = 0;
        for (Step step : steps) {
            Step size = step.label().isPresent() ? Step.nodes((int) count + 1) : step;
            count = size.isPercent() ? count : size.countOf(AudienceHash.POSITIONS);
            sizes.add(size);
        }
        return sizes;
    }

    /** The steps that name a label. */
    public List<Step> labelSteps() {
        return steps.stream().filter(step -> step.label().isPresent()).toList();
    }

    /** The number of the first step that names one of those labels; {@link Integer#MAX_VALUE} if none does. */
    public int firstStepFor(Map<String, String> labels) {
        return IntStream.rangeClosed(1, steps.size())
                .filter(number ->
                        step(number).label().filter(labels.entrySet()::contains).isPresent())
                .findFirst()
                .orElse(Integer.MAX_VALUE);
    }

    /** Whether that step may give the candidates to a node of the audience with those labels. */
    public boolean reaches(Step step, Map<String, String> labels) {
        return step.label().isEmpty() || firstStepFor(labels) <= steps.indexOf(step) + 1;
    }

    /** Counts are compared with counts, and shares with shares. */
    private static void requireGrowing(List<Step> sizes, List<Step> steps) {
        Map<Boolean, Long> largest = new HashMap<>();
        for (Step step : sizes) {
            long size = step.countOf(AudienceHash.POSITIONS);
            Long before = largest.put(step.isPercent(), size);
            if (before != null && before >= size) {
                throw new IllegalArgumentException(
                        "each step includes those before it and must be larger, were " + steps);
            }
        }
    }

    /** The step of that number, from 1. */
    public Step step(int number) {
        return steps.get(number - 1);
    }
}
