package dev.confab.guarantees;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.awaitility.Awaitility.await;

import dev.confab.RolloutControl;
import dev.confab.guarantees.Promise.Wait;
import dev.confab.guarantees.Timeline.Written;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Checks the promises when the candidates of a rollout come, and when they go. Confined to the test's thread. */
final class RolloutRounds {

    private static final Set<Way.Kind> WITH_SUBJECT = Set.of(Way.Kind.FOR_SUBJECT, Way.Kind.OPEN_FEATURE);

    private final Application application;
    private final Timeline timeline;
    private final Failures failures;
    private final Pace pace;

    RolloutRounds(Application application, Timeline timeline, Failures failures, Pace pace) {
        this.application = application;
        this.timeline = timeline;
        this.failures = failures;
        this.pace = pace;
    }

    void forNodes() {
        Checker checker = checker("candidates for nodes");
        checker.require("awaitListeners", () -> application.confab().awaitListeners(PATIENCE));
        List<Calls> listeners = Calls.subscribeAll(application, timeline, checker);
        Change candidates = timeline.planCandidates(Ways.ALL);
        RolloutControl rollout = start(candidates, Audience.nodes().label(Deployment.LABEL, "yes"), Step.nodes(1));
        if (!application.confab().isClient()) { // a client may get candidates after a wait
            checker.require(
                    "the node is chosen",
                    () -> await().until(() -> !rollout.status().nodes().isEmpty()));
            checkWaits(checker, candidates.number());
        }
        listeners.forEach(calls -> calls.awaitLastCall(candidates.number()));
        listeners.forEach(Calls::close);
        abort(rollout, candidates, checker("aborted candidates for nodes"));
    }

    /** These candidates reach only reads for a subject, and no listener. */
    void forRequests() {
        Change candidates = timeline.planCandidates(Ways.ALL.stream()
                .filter(way -> WITH_SUBJECT.contains(way.kind()))
                .toList());
        RolloutControl rollout = start(candidates, Audience.requests(), Step.percent(100));
        if (!application.confab().isClient()) {
            checkWaits(checker("candidates for requests"), candidates.number());
        }
        abort(rollout, candidates, checker("aborted candidates for requests"));
    }

    private RolloutControl start(Change candidates, Audience audience, Step step) {
        String id = candidates
                .rollout(timeline.writer())
                .to(audience)
                .steps(step)
                .observe(Duration.ofHours(1))
                .start()
                .join();
        return timeline.writer().rollout(id);
    }

    /** The checker must be a new one, since reads go back now. */
    private void abort(RolloutControl rollout, Change candidates, Checker checker) {
        rollout.abort().join();
        timeline.withdraw(candidates);
        if (application.confab().isClient()) {
            checkWaits(checker, timeline.write(1).number()); // awaitApplied counts a client only if its layers change
        } else {
            checkWaits(checker, candidates.number());
        }
    }

    /** All promises wait for the writer's present revision. */
    private void checkWaits(Checker checker, long told) {
        Written written = new Written(told, timeline.writer().token());
        List<Wait> waits = Promises.of(Wait.class).stream()
                .filter(promise -> promise.worksOn(application) && promise.scope() != Promise.Scope.WITHOUT_CANDIDATES)
                .toList();
        checker.requireEach(waits, promise -> {
            promise.waiting().await(application, timeline, written);
            checker.check(promise, told);
        });
    }

    private Checker checker(String situation) {
        return new Checker(pace + " decoders, " + situation, application, timeline, failures);
    }
}
