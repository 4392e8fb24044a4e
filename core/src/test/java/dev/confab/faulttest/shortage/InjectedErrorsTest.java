package dev.confab.faulttest.shortage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.SeededTest;
import dev.confab.testing.Sleep;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * Throws {@link OutOfMemoryError} at random points of all threads of running nodes. To narrow or widen a search, set {@code
 * inject.rounds}, {@code inject.burst}, {@code inject.seconds} (to heal), and the regular expressions {@code inject.threads} and {@code
 * inject.classes}. {@code -Dinject.verbose=true} also prints the errors of rounds that pass.
 */
@Tag("slow")
final class InjectedErrorsTest {

    private static final int ROUNDS = Integer.getInteger("inject.rounds", 3);
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("inject.seconds", 120));
    private static final Pattern THREADS = Pattern.compile(System.getProperty("inject.threads", ""));
    private static final InjectingLoader LOADER =
            new InjectingLoader(Pattern.compile(System.getProperty("inject.classes", "^dev\\.confab|^org\\.slf4j")));

    /** Single errors, bursts, and errors that last beyond the last write of the round. */
    private static final List<Integer> BURSTS_MAX = List.of(1, 20, 1_000_000);

    private static final Duration WITH_WRITES = Duration.ofMillis(400);
    private static final Duration AFTER_WRITES = Duration.ofMillis(100);

    @SuppressWarnings("try") // a failure to close must not hide the first one
    @SeededTest(1)
    void shouldWorkInAllPartsAfterErrorsAtRandomAllocations(long seed, @TempDir Path home) throws Exception {
        CheckedCluster cluster = new CheckedCluster(home);
        try (AutoCloseable unused = () -> cluster.tellAll("close")) {
            for (String node : CheckedCluster.NODES) {
                cluster.add(node, LOADER.start(cluster.arguments(node)));
            }
            cluster.prepare(CheckedCluster.NODES);
            cluster.makeLeader(CheckedCluster.VOTERS.get(2)); // as after each round
            ErrorInjector counter = new ErrorInjector(seed, thread -> false, 1, Map.of());
            run(cluster, counter, "seed " + seed + ", without errors");

            Random random = new Random(seed);
            int bursts = 0;
            for (int round = 1; round <= ROUNDS; round++) {
                ErrorInjector injector = injector(round, random, counter.allocations());
                run(cluster, injector, "seed " + seed + ", round " + round);
                bursts += injector.stacks().size();
            }
            assertThat(bursts > 0 || ROUNDS == 0).as("errors were injected").isTrue();
        }
    }

    /** Odd rounds hit all nodes, even rounds one. */
    private static ErrorInjector injector(int round, Random random, Map<String, Integer> allocations) {
        List<String> all = CheckedCluster.NODES;
        List<String> victims = round % 2 == 1 ? all : List.of(all.get(random.nextInt(all.size())));
        Predicate<String> isVictim =
                THREADS.asPredicate().and(name -> victims.stream().anyMatch(name::contains));
        int burstMax = Integer.getInteger("inject.burst", BURSTS_MAX.get((round - 1) % BURSTS_MAX.size()));
        return new ErrorInjector(random.nextLong(), isVictim, burstMax, allocations);
    }

    private static void run(CheckedCluster cluster, ErrorInjector injector, String title) {
        cluster.beginRound();
        injector.during(() -> {
            Sleep.atLeast(WITH_WRITES);
            cluster.tellAll("pause");
            Sleep.atLeast(AFTER_WRITES);
        });
        long start = System.nanoTime();
        String injected = "\ninjected:\n  " + String.join("\n  ", injector.stacks());
        try {
            cluster.assertHealed(PATIENCE, CheckedCluster.VOTERS);
        } catch (AssertionError e) {
            throw new AssertionError(title + ": " + e.getMessage() + injected, e);
        }
        System.out.println(title + ": " + injector.stacks().size() + " bursts, all checks passed after "
                + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) + " ms"
                + (Boolean.getBoolean("inject.verbose") ? injected : ""));
    }
}
