package dev.confab.benchmarks.wide;

import static dev.confab.benchmarks.wide.Site.APP;
import static dev.confab.benchmarks.wide.Site.BIG;

import dev.confab.Rollout;
import dev.confab.rollout.Audience;
import dev.confab.rollout.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;

/** What the console shows of schedules and rollouts. */
final class PendingRows {

    private static final String SCHEDULED = "200000000";
    private static final String CANDIDATE = "https://candidate.example/";

    private PendingRows() {}

    static void addTo(Catalog<Site> rows) {

        rows.growing("pending with details", s -> {
            schedule(s, 100 * s.scale(), i -> Site.app(20 + i % 30));
            return () -> Site.expect(SCHEDULED, s.api().get("pending?details=true&masked=true"));
        });
        rows.same("pending with details, ten in a large namespace", s -> {
            String namespace = s.withSchema();
            schedule(s, 10, i -> namespace);
            return () -> Site.expect(SCHEDULED, s.api().get("pending?details=true&masked=true"));
        });
        rows.same("schedule-history, first page", s -> {
            schedule(s, 100 * s.scale(), i -> Site.app(20 + i % 30));
            return () -> Site.expect(SCHEDULED, s.api().get("schedule-history?last=20&masked=true"));
        });
        rows.growing("schedule-history of one namespace, beside others", s -> {
            schedule(s, 1, i -> APP);
            schedule(s, 50 * s.scale(), i -> Site.app(20 + i % 30));
            return () -> Site.expect(SCHEDULED, s.api().get("schedule-history?masked=true&of=" + APP));
        });
        rows.same("rollout differences, one key of a large namespace", s -> {
            String id = rollout(s, 1);
            s.afterRow(() -> s.node().rollout(id).abort().join());
            return differences(s, id);
        });
        rows.growing("rollout differences, many keys", s -> {
            String id = rollout(s, 20 * s.scale());
            s.afterRow(() -> s.node().rollout(id).abort().join());
            return differences(s, id);
        });
        rows.same("rollout differences after its end, one key of a large namespace", s -> {
            String id = rollout(s, 1);
            s.node().rollout(id).abort().join();
            return differences(s, id);
        });
    }

    /** Schedules that many puts of the key {@code max} for tomorrow, and cancels them after the row. */
    static void schedule(Site s, int count, IntFunction<String> namespace) {
        cancelAfterRow(s);
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        Site.all(
                count,
                i -> s.node()
                        .transaction()
                        .put(namespace.apply(i), "max", SCHEDULED)
                        .effectiveAt(tomorrow.plusSeconds(i))
                        .commit());
    }

    static void cancelAfterRow(Site s) {
        s.afterRow(() -> {
            var pending = s.node().pending();
            Site.all(pending.size(), i -> s.node().cancel(pending.get(i)));
        });
    }

    /** Starts a paused rollout of that many keys in the large namespace, and returns its id. */
    private static String rollout(Site s, int keys) {
        Rollout rollout = s.node()
                .rollout()
                .to(Audience.requests())
                .steps(Step.percent(10))
                .paused();
        s.routes("a").keySet().stream()
                .filter(key -> key.endsWith("uri"))
                .limit(keys)
                .forEach(key -> rollout.put(BIG, key, CANDIDATE));
        return rollout.start().join();
    }

    private static Callable<?> differences(Site s, String id) {
        return () -> Site.expect(CANDIDATE, s.api().get("rollouts/" + id + "/differences?masked=true"));
    }
}
