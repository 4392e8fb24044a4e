package dev.confab.guarantees;

import static dev.confab.testing.TestCluster.PATIENCE;

import dev.confab.guarantees.Promise.Wait;
import dev.confab.guarantees.Promise.Write;
import dev.confab.guarantees.Timeline.Written;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Checks the promises of waits, writes and listeners on a running application. Confined to the test's thread. */
final class RunningRounds {

    private static final int BURST_MAX = 3;

    private final Application application;
    private final Timeline timeline;
    private final Checker checker;
    private final Random random;

    RunningRounds(Application application, Timeline timeline, Checker checker, Random random) {
        this.application = application;
        this.timeline = timeline;
        this.checker = checker;
        this.random = random;
    }

    /** In silence, no later change can make up for a lost signal. Under constant writes, a wait for silence would never end. */
    void run() {
        application.awaitInMaps(burst()); // listeners subscribe while settings lag
        List<Calls> listeners = Calls.subscribeAll(application, timeline, checker);
        timeline.writeAllWays();
        checkWaitsAndWrites();
        timeline.whileWriting(this::checkWaitsAndWrites);
        long last = burst().number();
        listeners.forEach(calls -> calls.awaitLastCall(last));
        checkClose(listeners);
    }

    private void checkWaitsAndWrites() {
        Written written = burst();
        List<Wait> waits = Promises.of(Wait.class).stream()
                .filter(promise -> promise.worksOn(application))
                .toList();
        checker.requireEach(waits, promise -> {
            long revision = promise.waiting().await(application, timeline, written);
            checker.compare(promise.name(), checker.read(promise), timeline.numberAt(revision));
        });
        if (!application.confab().isClient()) {
            Promises.of(Write.class).forEach(promise -> checker.require(promise.name(), () -> check(promise)));
        }
    }

    private void check(Write promise) {
        timeline.withNextChange(change -> {
            promise.writing().write(application.confab(), timeline, change);
            Map<Way, Long> own = checker.read(way ->
                    promise.covers().contains(way.kind()) && change.ways().contains(way));
            checker.compare(promise.name(), own, change.number());
            return change;
        });
    }

    private void checkClose(List<Calls> listeners) {
        List<Calls> closedFromOutside = new ArrayList<>();
        for (Calls calls : listeners) {
            if (random.nextBoolean()) {
                calls.closeInNextCall();
            } else {
                closedFromOutside.add(calls);
            }
        }
        application.awaitInMaps(burst());
        closedFromOutside.forEach(Calls::closeAndRead);
        timeline.writeAllWays();
        checker.require("awaitListeners", () -> application.confab().awaitListeners(PATIENCE));
        closedFromOutside.forEach(Calls::checkNoLateCall);
        listeners.forEach(Calls::close);
    }

    private Written burst() {
        return timeline.write(1 + random.nextInt(BURST_MAX));
    }
}
