package dev.confab.guarantees;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.fixtures.SeededTest;
import dev.confab.guarantees.Deployment.Role;
import dev.confab.testing.Members;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * Crosses the {@link Promises} with the {@link Ways}. Each line of a failure is a cell of that table: seed and node, situation, promise,
 * way. The seed determines the changes but not the thread scheduling, so a run does not repeat exactly.
 */
@Tag("slow")
final class ReadGuaranteesTest {

    private static final List<Role> SEALED_IN_TURN = List.of(Role.VOTER, Role.FOLLOWER, Role.CLIENT);

    @TempDir
    private Path home;

    @SeededTest(3)
    void shouldKeepEachPromiseByEachWayOnAVoter(long seed) {
        check(Role.VOTER, seed);
    }

    @SeededTest(3)
    void shouldKeepEachPromiseByEachWayOnAFollower(long seed) {
        check(Role.FOLLOWER, seed);
    }

    @SeededTest(3)
    void shouldKeepEachPromiseByEachWayOnAClient(long seed) {
        check(Role.CLIENT, seed);
    }

    /** The roles take turns at sealed values, which cost the most time. */
    private void check(Role role, long seed) {
        boolean isSealed = role == SEALED_IN_TURN.get(Math.floorMod(seed, SEALED_IN_TURN.size()));
        Failures failures = new Failures("seed " + seed + ", " + role + (isSealed ? ", sealed values" : ""));
        Random random = new Random(new SplittableRandom(seed).nextLong());
        failures.require("the run", () -> run(new Deployment(home, role, isSealed), failures, random));
        failures.assertNone();
    }

    private static void run(Deployment deployment, Failures failures, Random random) {
        try (deployment) {
            Timeline timeline = new Timeline(deployment.start(), random.nextLong());
            StartRounds starts = new StartRounds(deployment, timeline, failures, random);
            for (Pace pace : Pace.values()) {
                starts.run(pace);
            }
            try (Application application = starts.startSpring()) {
                awaitKnown(application.confab(), deployment.role(), timeline);
                application.setProviderAndWait();
                checkRunning(application, timeline, failures, random);
            }
        }
    }

    private static void checkRunning(Application application, Timeline timeline, Failures failures, Random random) {
        for (Pace pace : Pace.values()) {
            Checker checker = new Checker(pace + " decoders", application, timeline, failures);
            pace.during(new RunningRounds(application, timeline, checker, random)::run);
        }
        Pace pace = random.nextInt(4) == 0 ? Pace.QUICK : Pace.SLOW;
        RolloutRounds rollouts = new RolloutRounds(application, timeline, failures, pace);
        pace.during(rollouts::forNodes);
        pace.during(rollouts::forRequests);
    }

    /** {@code awaitApplied} waits only for the nodes and clients that the writer knows. */
    private static void awaitKnown(Confab node, Role role, Timeline timeline) {
        Confab writer = timeline.writer();
        if (role == Role.CLIENT) {
            long revision = writer.token().revision();
            await().until(() -> !writer.awaitApplied(revision, 1, PATIENCE)
                    .join()
                    .clients()
                    .applied()
                    .isEmpty());
        } else {
            Members.awaitKnown(List.of(writer, node));
        }
        await().until(() -> node.status().isVoter() == (role == Role.VOTER));
    }
}
