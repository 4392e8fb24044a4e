package dev.confab.internal.state.rollout;

import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
        requireGrowing(steps);
        if (observation.compareTo(Duration.ofMillis(1)) < 0 || observation.compareTo(OBSERVATION_MAX) > 0) {
            throw new IllegalArgumentException(
                    "a step must be observed for 1 ms to " + OBSERVATION_MAX.toDays() + " days, was " + observation);
        }
        observation = Duration.ofMillis(observation.toMillis());
    }

    /** Counts are compared with counts, and shares with shares. */
    private static void requireGrowing(List<Step> steps) {
        Map<Boolean, Long> largest = new HashMap<>();
        for (Step step : steps) {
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
