package dev.confab.guarantees;

import static dev.confab.guarantees.Threads.joinInTime;
import static dev.confab.testing.TestCluster.PATIENCE;

import dev.confab.guarantees.Promise.Start;
import dev.confab.guarantees.Timeline.Written;
import java.util.Random;

/** Checks the promises of readiness, on nodes that have missed some changes. Confined to the test's thread. */
final class StartRounds {

    private static final int MISSED_MAX = 6;

    private final Deployment deployment;
    private final Timeline timeline;
    private final Failures failures;
    private final Random random;
    private long onDisk;

    StartRounds(Deployment deployment, Timeline timeline, Failures failures, Random random) {
        this.deployment = deployment;
        this.timeline = timeline;
        this.failures = failures;
        this.random = random;
    }

    void run(Pace pace) {
        if (deployment.role() != Deployment.Role.VOTER) {
            deployment.replaceNode();
            start(pace, true);
        }
        start(pace, false);
    }

    /** All promises wait for one start, each on a thread of its own. */
    private void start(Pace pace, boolean isNew) {
        Written last = writeWhileDown();
        try (Application application = Application.plain(deployment.options())) {
            String situation = pace + " decoders, " + (isNew ? "new" : "restarted");
            Checker checker = new Checker(situation, application, timeline, failures);
            pace.during(() -> checker.requireEach(Promises.of(Start.class), promise -> {
                promise.await().accept(application);
                checker.check(promise, !isNew && promise.acceptsDiskCopy() ? onDisk : last.number());
            }));
            checker.require(
                    "awaitAtLeast", () -> joinInTime(application.confab().awaitAtLeast(last.token(), PATIENCE)));
            onDisk = last.number();
        }
    }

    /** Starts the application for the other rounds, and checks that its beans begin with all that was written. */
    Application startSpring() {
        if (deployment.role() != Deployment.Role.VOTER && random.nextBoolean()) {
            deployment.replaceNode();
        }
        Written last = writeWhileDown();
        Application application = Application.spring(deployment.springProperties());
        Checker checker = new Checker("QUICK decoders", application, timeline, failures);
        checker.compare("Spring's start", checker.read(way -> way.kind() != Way.Kind.OPEN_FEATURE), last.number());
        return application;
    }

    private Written writeWhileDown() {
        Written last = timeline.write(2 + random.nextInt(MISSED_MAX - 1));
        deployment.awaitVoters();
        return last;
    }
}
