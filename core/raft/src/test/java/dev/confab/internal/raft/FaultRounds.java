package dev.confab.internal.raft;

import dev.confab.internal.raft.guard.EngineDefect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;

/** Rounds of faults on one group, or on a new one each time, until something is violated or the rounds are over. */
final class FaultRounds {

    private final Path home;
    private final FaultMix mix;
    private final long seed;
    private final Collection<EngineDefect> leftOut;

    /** @param violations of the last of those rounds; empty where nothing was violated */
    record Result(int rounds, int acknowledged, List<String> violations, List<GroupFault> last) {

        boolean isCaught() {
            return !violations.isEmpty();
        }

        @Override
        public String toString() {
            return isCaught() ? "round " + rounds + ": " + violations.get(0) : "none in " + rounds + " rounds";
        }
    }

    FaultRounds(Path home, FaultMix mix, long seed, Collection<EngineDefect> leftOut) {
        this.home = home;
        this.mix = mix;
        this.seed = seed;
        this.leftOut = leftOut;
    }

    Result run(int roundsMax) {
        FaultScenario scenario = scenario(0);
        int acknowledged = 0;
        try {
            for (int round = 1; round <= roundsMax; round++) {
                if (mix.isFresh() && round > 1) {
                    acknowledged += scenario.writer.acknowledged();
                    scenario.close();
                    scenario = scenario(round);
                }
                List<GroupFault> struck = round(scenario);
                List<String> violations = scenario.group.checker.violations();
                if (!violations.isEmpty()) {
                    return new Result(round, acknowledged + scenario.writer.acknowledged(), violations, struck);
                }
            }
            return new Result(roundsMax, acknowledged + scenario.writer.acknowledged(), List.of(), List.of());
        } finally {
            scenario.close();
        }
    }

    private FaultScenario scenario(int round) {
        VoterGroup group = new VoterGroup(home, mix.founders, mix.nodes, seed + round, leftOut);
        group.startAll();
        return new FaultScenario(group, new Random(seed + round));
    }

    private List<GroupFault> round(FaultScenario scenario) {
        scenario.settle();
        scenario.writer.write(span(scenario.random));
        List<GroupFault> struck = new ArrayList<>();
        int strikes = 1 + scenario.random.nextInt(mix.strikesMax);
        for (int i = 0; i < strikes && scenario.group.checker.violations().isEmpty(); i++) {
            GroupFault strike = mix.strikes.get(scenario.random.nextInt(mix.strikes.size()));
            struck.add(strike);
            strike.strike(scenario);
            scenario.writer.write(span(scenario.random));
        }
        scenario.settle();
        return struck;
    }

    /** Often too short for an election, often long enough. */
    private static Duration span(Random random) {
        return Duration.ofMillis(random.nextInt(random.nextBoolean() ? 50 : 900));
    }
}
