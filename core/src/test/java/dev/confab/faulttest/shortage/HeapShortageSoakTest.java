package dev.confab.faulttest.shortage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fills the heap of the leader, another voter and the follower in turn, {@code -Dshortage.rounds} times. Each shortage lasts up to {@code
 * -Dshortage.millis} after the application's first error.
 */
@Tag("soak")
final class HeapShortageSoakTest {

    private static final int ROUNDS = Integer.getInteger("shortage.rounds", 100);
    private static final int HOLD_MILLIS_MAX = Integer.getInteger("shortage.millis", 300);

    private enum Role {
        LEADER,
        VOTER,
        FOLLOWER
    }

    private enum Result {
        HEALED,
        SAID_SO,
        SILENT
    }

    @Test
    void shouldHealOrSayThatItHasNot(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws IOException {
        Map<Result, Integer> counts = new EnumMap<>(Map.of(Result.HEALED, 0, Result.SAID_SO, 0, Result.SILENT, 0));
        Random random = new Random(1);
        System.out.println("the logs are in " + home);
        try (ShortageProcesses processes = new ShortageProcesses(home)) {
            processes.start(CheckedCluster.NODES);
            processes.cluster().assertHealed(ShortageProcesses.HEALING_MAX, CheckedCluster.VOTERS);
            for (int round = 0; round < ROUNDS; round++) {
                Role role = Role.values()[round % 3];
                String victim = victim(processes.cluster(), role, round / 3);
                Duration hold = Duration.ofMillis(random.nextInt(HOLD_MILLIS_MAX + 1));
                processes.exhaust(Resource.HEAP, List.of(victim), hold);
                Result result = judge(processes.cluster(), role, victim);
                counts.merge(result, 1, Integer::sum);
                System.out.println("round " + (round + 1) + ", " + role + " " + victim + ": " + result + " " + counts);
                if (result != Result.HEALED) {
                    processes.start(result == Result.SAID_SO ? List.of(victim) : CheckedCluster.NODES);
                }
            }
        }
        assertThat(counts.get(Result.SILENT)).as("silent, of %s", counts).isZero();
        assertThat(100.0 * counts.get(Result.HEALED) / ROUNDS)
                .as("percent healed, of %s", counts)
                .isGreaterThanOrEqualTo(95);
    }

    /** The voter of one turn leads after its checks, so it is the leader of the next. */
    private static String victim(CheckedCluster cluster, Role role, int turn) {
        if (role == Role.FOLLOWER) {
            return Application.FOLLOWER;
        }
        String leader = CheckedCluster.VOTERS.get(turn % 3);
        cluster.makeLeader(leader);
        return role == Role.LEADER ? leader : CheckedCluster.VOTERS.get((turn + 1) % 3);
    }

    private static Result judge(CheckedCluster cluster, Role role, String victim) {
        try {
            cluster.assertHealed(ShortageProcesses.HEALING_MAX, role == Role.FOLLOWER ? List.of() : List.of(victim));
            return Result.HEALED;
        } catch (AssertionError e) {
            System.out.println(e.getMessage());
            return cluster.admitsFailure(victim) ? Result.SAID_SO : Result.SILENT;
        }
    }
}
