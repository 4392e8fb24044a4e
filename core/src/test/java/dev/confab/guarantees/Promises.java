package dev.confab.guarantees;

import static dev.confab.guarantees.Promise.Scope.NODES;
import static dev.confab.guarantees.Promise.Scope.NODES_AND_CLIENTS;
import static dev.confab.guarantees.Promise.Scope.WITHOUT_CANDIDATES;
import static dev.confab.guarantees.Threads.joinInTime;
import static dev.confab.guarantees.Way.Kind.ALL_BUT_BEANS;
import static dev.confab.guarantees.Way.Kind.WITHOUT_FRAMEWORKS;
import static dev.confab.guarantees.Way.Kind.WITHOUT_SPRING;
import static dev.confab.testing.TestCluster.PATIENCE;
import static dev.confab.watch.Delivery.LATEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.Confab;
import dev.confab.ConfigView;
import dev.confab.Freshness;
import dev.confab.guarantees.Promise.Listener;
import dev.confab.guarantees.Promise.OnChange;
import dev.confab.guarantees.Promise.Start;
import dev.confab.guarantees.Promise.Wait;
import dev.confab.guarantees.Promise.Write;
import dev.confab.guarantees.Timeline.Written;
import dev.confab.model.Outcome;
import dev.confab.rollout.Adoption;
import dev.confab.watch.Subscription;
import dev.confab.watch.Watch;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The ways to be told of a revision. {@link Checker} also checks that each read is whole and never goes back, and {@link Calls} the order
 * of a listener's calls, its last call and its {@code close}.
 */
final class Promises {

    private static final Set<Way.Kind> BEANS_TOO = Way.Kind.ALL;
    private static final Watch EVERY = Watch.namespace();

    static final List<Promise> ALL = List.of(
            new Start(
                    "awaitReady", WITHOUT_FRAMEWORKS, false, app -> app.confab().awaitReady(PATIENCE)),
            new Start("awaitLive", WITHOUT_FRAMEWORKS, false, app -> awaitLive(app.confab())),
            new Start("status().isReady()", WITHOUT_FRAMEWORKS, true, Promises::pollStatus),
            new Start("setProviderAndWait", WITHOUT_SPRING, true, Application::setProviderAndWait),
            new Wait("sync", ALL_BUT_BEANS, NODES, Promises::sync),
            new Wait("awaitAtLeast", ALL_BUT_BEANS, NODES_AND_CLIENTS, Promises::awaitAtLeast),
            new Wait("awaitReady", ALL_BUT_BEANS, WITHOUT_CANDIDATES, afterArrival(node -> node.awaitReady(PATIENCE))),
            new Wait("awaitLive", ALL_BUT_BEANS, WITHOUT_CANDIDATES, afterArrival(Promises::awaitLive)),
            new Wait("awaitListeners", BEANS_TOO, NODES_AND_CLIENTS, Promises::awaitListeners),
            new Wait("awaitApplied", BEANS_TOO, NODES_AND_CLIENTS, Promises::awaitApplied),
            new Write("Committed", ALL_BUT_BEANS, (node, timeline, change) -> timeline.commit(change, node)),
            new Write("Unchanged", ALL_BUT_BEANS, Promises::writeAgain),
            new Write("Conflict", ALL_BUT_BEANS, Promises::writeTooLate),
            new Listener("listener of a map", ALL_BUT_BEANS, true, (app, told) -> listen(app.map(), EVERY, told)),
            new Listener(
                    "listener of a map, latest",
                    ALL_BUT_BEANS,
                    true,
                    (app, told) -> listen(app.map(), EVERY.mode(LATEST), told)),
            new Listener(
                    "listener of a map, withPresent",
                    ALL_BUT_BEANS,
                    true,
                    (app, told) -> listen(app.map(), EVERY.withPresent(), told)),
            new Listener(
                    "listener of a map, own executor",
                    ALL_BUT_BEANS,
                    true,
                    (app, told) -> listen(app.map(), EVERY.on(app.executor()), told)),
            new Listener("listener of layers", ALL_BUT_BEANS, true, (app, told) -> listen(app.layers(), EVERY, told)),
            new Listener(
                    "listener of layers, latest",
                    ALL_BUT_BEANS,
                    true,
                    (app, told) -> listen(app.layers(), EVERY.mode(LATEST), told)),
            new Listener(
                    "listener of layers, withPresent",
                    ALL_BUT_BEANS,
                    true,
                    (app, told) -> listen(app.layers(), EVERY.withPresent(), told)),
            new Listener(
                    "listener of layers, own executor",
                    ALL_BUT_BEANS,
                    true,
                    (app, told) -> listen(app.layers(), EVERY.on(app.executor()), told)),
            new Listener("OpenFeature's handler", ALL_BUT_BEANS, false, Promises::onFlagsChanged),
            new Listener("PropertiesChangedEvent", BEANS_TOO, false, Promises::onPropertiesChanged),
            new OnChange("onChange", ALL_BUT_BEANS, OnChange.Method.ON_CHANGE),
            new OnChange("onChange, own executor", ALL_BUT_BEANS, OnChange.Method.OWN_EXECUTOR),
            new OnChange("follow", ALL_BUT_BEANS, OnChange.Method.FOLLOW));

    private Promises() {}

    static <P extends Promise> List<P> of(Class<P> type) {
        return ALL.stream().filter(type::isInstance).map(type::cast).toList();
    }

    private static void awaitLive(Confab node) {
        assertThat(node.awaitLive(PATIENCE)).isInstanceOf(Freshness.Live.class);
    }

    private static void pollStatus(Application application) {
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .until(() -> application.confab().status().isReady());
    }

    private static long sync(Application application, Timeline timeline, Written written) {
        return Math.max(
                written.token().revision(), joinInTime(application.confab().sync()));
    }

    private static long awaitAtLeast(Application application, Timeline timeline, Written written) {
        return Math.max(
                written.token().revision(), joinInTime(application.confab().awaitAtLeast(written.token(), PATIENCE)));
    }

    /** On a running node, readiness tells of what maps showed at the call. It does not fail if settings take all its time. */
    private static Promise.Waiting afterArrival(Consumer<Confab> wait) {
        return (application, timeline, written) -> {
            long revision = application.awaitInMaps(written);
            long beginNanos = System.nanoTime();
            wait.accept(application.confab());
            assertThat(Duration.ofNanos(System.nanoTime() - beginNanos)).isLessThan(PATIENCE);
            return revision;
        };
    }

    private static long awaitListeners(Application application, Timeline timeline, Written written) {
        application.confab().awaitListeners(PATIENCE);
        return written.token().revision();
    }

    private static long awaitApplied(Application application, Timeline timeline, Written written) {
        long revision = written.token().revision();
        Adoption adoption =
                timeline.writer().awaitApplied(revision, 1, PATIENCE).join();
        Adoption ofItsKind = application.confab().isClient() ? adoption.clients() : adoption;
        String node = application.confab().status().node();
        assertThat(ofItsKind.applied()).as("%s", ofItsKind).anyMatch(name -> name.startsWith(node));
        return revision;
    }

    /** Voters cannot compare sealed values, so such a write may be committed again. */
    private static void writeAgain(Confab node, Timeline timeline, Change change) {
        timeline.commit(change, timeline.writer());
        Outcome outcome = joinInTime(change.transaction(node).onlyIfChanged().commit());
        if (!node.map(Application.NAMESPACE).isSealed()) {
            assertThat(outcome).isInstanceOf(Outcome.Unchanged.class);
        }
    }

    private static void writeTooLate(Confab node, Timeline timeline, Change change) {
        timeline.commit(change, timeline.writer());
        Outcome outcome = joinInTime(change.transaction(node)
                .ifAbsent(Application.NAMESPACE, Change.markKey(change.number()))
                .commit());
        assertThat(outcome).isInstanceOf(Outcome.Conflict.class);
    }

    private static Subscription listen(ConfigView view, Watch watch, LongConsumer told) {
        return view.listen(watch, event -> told.accept(Change.newestMark(event.keys())));
    }

    private static Subscription onFlagsChanged(Application application, LongConsumer told) {
        return application.onFlagsChanged(event -> told.accept(Change.newestMark(event.getFlagsChanged())));
    }

    private static Subscription onPropertiesChanged(Application application, LongConsumer told) {
        return application.beans().listen(event -> told.accept(Change.newestMark(event.keys())));
    }
}
