package dev.confab.internal.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.Seeds;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Rollouts with steps of 1, 2 and 4 holders, 5 minutes each, to services with 1 to 1,000 requests a second, random errors, durations with a long
 * tail, pauses of the collector and cold starts.
 */
@Tag("slow")
@Tag("seeded")
final class RequestJudgeSimulationTest {

    private static final int STEP_SECONDS = 300;

    /** For how long after its observation time a step waits for a doubt to end, before it pauses. */
    private static final long WAIT_SECONDS = STEP_SECONDS + RolloutJudge.PATIENCE_NANOS / Traffic.SECOND;

    private static final int[] STEPS_BY_HOLDER = {3, 2, 1, 1};

    /** The bound is zero, which is the strictest. The allowances shrink with the number of seeds, so a single seed has none. */
    @Test
    void shouldAbortAtMostOneAndPauseAtMostAHundredOfTenThousandGoodRollouts() {
        int rollouts = (int) Seeds.upTo(10_000).count();

        Map<Outcome, List<Long>> seeds =
                Seeds.upTo(10_000).parallel().boxed().collect(Collectors.groupingBy(this::rollOutAGoodValue));

        List<Long> aborted = seeds.getOrDefault(Outcome.ABORTED, List.of());
        List<Long> paused = seeds.getOrDefault(Outcome.PAUSED, List.of());
        System.out.println(
                "Of " + rollouts + " good rollouts, " + aborted.size() + " aborted and " + paused.size() + " paused");
        assertThat(aborted).as("the seeds of aborted rollouts").hasSizeLessThanOrEqualTo(rollouts / 10_000);
        assertThat(paused).as("the seeds of paused rollouts").hasSizeLessThanOrEqualTo(rollouts / 100);
    }

    /** A rollout that pauses is resumed, so it can still be aborted. */
    private Outcome rollOutAGoodValue(long seed) {
        Service service = new Service(seed, 1, 0.2);
        for (int steps : STEPS_BY_HOLDER) {
            if (service.run(Value.GOOD, steps, 0).fault().isPresent()) {
                return Outcome.ABORTED;
            }
        }
        return service.hasPaused ? Outcome.PAUSED : Outcome.PROMOTED;
    }

    @Test
    void shouldPauseAValueThatHangsAThirdInItsFirstStep() {
        Seeds.each(100, seed -> {
            Service service = new Service(seed, 1, 0.2);
            service.isAlwaysUp = true;
            RequestJudge judge = service.run(Value.HANGING_A_THIRD, 1, 0.05);
            assertThat(service.hasPaused || judge.fault().isPresent())
                    .as(judge.figures())
                    .isTrue();
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILING", "HANGING", "CRAWLING"})
    void shouldStopABadValueInItsFirstStep(Value value) {
        Seeds.each(300, seed -> {
            Service service = new Service(seed, 1, 0.2);
            RequestJudge judge = service.run(value, 1, 0.05);
            assertThat(judge.fault().isPresent() || judge.coverage().isDoubt())
                    .as(judge.figures())
                    .isTrue();

            service.isAlwaysUp = true;
            if (service.longShare < 0.1) { // with a longer tail, a minute may be within the limit
                assertThat(service.run(value, 1, 0.05).fault()).isPresent();
            }
        });
    }

    /** One request a second is too little to tell 20 % from 36 %. */
    @Test
    void shouldAbortAValueThatFailsAFifthInItsFirstStep() {
        Seeds.each(1_000, seed -> {
            for (Service service : List.of(new Service(seed, 1, 0.01), new Service(seed, 10, 0.2))) {
                service.isAlwaysUp = true;
                assertThat(service.run(Value.FAILING_A_FIFTH, 1, 0.05).fault()).isPresent();
            }
        });
    }

    enum Outcome {
        PROMOTED,
        PAUSED,
        ABORTED
    }

    enum Value {
        GOOD,
        FAILING,
        FAILING_A_FIFTH,
        HANGING,
        /** Their callers give up after a minute. */
        HANGING_A_THIRD,
        /** Each answer takes a minute. */
        CRAWLING
    }

    private static final class Service {

        /** Limits the time of the test. Only requests that take long are simulated one by one. */
        private static final double LONG_ONES_MAX = 3;

        private static final double SHORT_SECONDS = 0.25;

        private final SplittableRandom random;
        private final int rate;
        private final double errorShare;

        /** The share of requests that take over a quarter of a second; their times have a Pareto distribution with that shape. */
        private final double longShare;

        private final double shape;
        private boolean isAlwaysUp;
        private boolean hasPaused;
        private Traffic traffic = new Traffic();
        private int coldSeconds;

        Service(long seed, int rateMin, double errorShareMax) {
            random = new SplittableRandom(seed);
            rate = (int) Math.round(rateMin * Math.pow(1_000.0 / rateMin, random.nextDouble()));
            errorShare = Math.max(0, random.nextDouble(-errorShareMax / 10, errorShareMax));
            longShare = Math.min(LONG_ONES_MAX / rate, Math.pow(1_000, -random.nextDouble()));
            shape = random.nextDouble(1.2, 3);
        }

        /** Returns the judge of one holder at its first fault, or after those steps. */
        RequestJudge run(Value value, int steps, double riseMax) {
            traffic = new Traffic();
            // One in five has started shortly before, or starts with the candidates.
            int secondsBefore =
                    !isAlwaysUp && random.nextInt(5) == 0 ? Math.max(0, random.nextInt(-30, 90)) : STEP_SECONDS;
            coldSeconds = secondsBefore < STEP_SECONDS ? random.nextInt(9) : 0;
            double[] usual = distribution(errorShare);
            traffic.run(secondsBefore, () -> serve(usual));
            RequestJudge judge = traffic.judge(riseMax);
            if (random.nextInt(4) == 0) { // the candidates empty a cache or a pool
                coldSeconds = Math.max(coldSeconds, random.nextInt(6));
            }
            double[] errors = value == Value.FAILING_A_FIFTH ? distribution(1 - 0.8 * (1 - errorShare)) : usual;
            for (int step = 0; step < steps; step++) {
                runStep(judge, value, errors);
            }
            return judge;
        }

        private void runStep(RequestJudge judge, Value value, double[] errors) {
            for (int second = 0; judge.fault().isEmpty(); second++) {
                if (second >= STEP_SECONDS && !judge.coverage().isDoubt()) {
                    return;
                } else if (second == STEP_SECONDS + WAIT_SECONDS) {
                    hasPaused = true;
                    return;
                }
                switch (value) {
                    case GOOD, FAILING_A_FIFTH -> serve(errors);
                    case FAILING -> traffic.quick(rate, RequestState.FAILED);
                    case HANGING -> traffic.begin(Math.min(rate, 20), Traffic.NEVER, RequestState.ANSWERED);
                    case HANGING_A_THIRD -> {
                        traffic.quick(2L * Math.min(rate, 20), RequestState.ANSWERED);
                        traffic.begin(Math.min(rate, 20), 60, RequestState.ABANDONED);
                    }
                    case CRAWLING -> traffic.begin(Math.min(rate, 20), 60, RequestState.ANSWERED);
                }
                traffic.tick();
            }
        }

        private void serve(double[] errorDistribution) {
            int found = Arrays.binarySearch(errorDistribution, random.nextDouble());
            int errors = found < 0 ? -found - 1 : found;
            int left = rate - errors;
            traffic.quick(errors, RequestState.FAILED);
            if (coldSeconds > 0) { // each request waits until the service is warm
                traffic.begin(left, coldSeconds--, RequestState.ANSWERED);
                return;
            }
            int longOnes = (int) Math.min(left, Math.floor(left * longShare + random.nextDouble()));
            for (int i = 0; i < longOnes; i++) {
                traffic.begin(1, SHORT_SECONDS * Math.pow(1 - random.nextDouble(), -1 / shape), RequestState.ANSWERED);
            }
            boolean isPaused = random.nextInt(200) == 0;
            int caught = isPaused ? Math.min(left - longOnes, 200) : 0;
            traffic.quick(left - longOnes - caught, RequestState.ANSWERED);
            if (isPaused) {
                traffic.begin(caught, 0, RequestState.ANSWERED);
                traffic.pause(0.2 * Math.pow(100, random.nextDouble())); // up to 20 s
            }
        }

        /** The binomial chance of at most 0, 1, … errors in a second, without the last, which is 1. */
        private double[] distribution(double share) {
            double[] atMost = new double[rate];
            double chance = Math.pow(1 - share, rate);
            double sum = 0;
            for (int errors = 0; errors < rate && share < 1; errors++) {
                sum += chance;
                atMost[errors] = sum;
                chance *= share / (1 - share) * (rate - errors) / (errors + 1);
            }
            return atMost;
        }
    }
}
