package dev.confab.benchmarks.wide;

import static dev.confab.benchmarks.wide.Site.APP;
import static dev.confab.benchmarks.wide.Site.BIG;

import dev.confab.Confab;
import dev.confab.ConfigMap;
import dev.confab.LayeredMap;
import dev.confab.format.ConfigFormat;
import dev.confab.history.HistoryRange;
import dev.confab.model.ImportMode;
import dev.confab.settings.Subject;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** The Java API on the voter. */
final class JavaRows {

    static final String KEY_ROLLBACK = "java rollback of one key, large namespace";

    private static final String WEIGHT = "gateway.routes.r0.weight";

    record Route(Optional<String> uri, Optional<Integer> weight) {}

    record Gateway(Map<String, Route> routes) {}

    private JavaRows() {}

    static void addTo(Catalog<Site> rows) {
        reads(rows);
        writes(rows);
        wholeNamespaces(rows);
    }

    private static void reads(Catalog<Site> rows) {
        rows.same(
                "java get, 1,000 times",
                s -> () -> IntStream.range(0, 1_000)
                        .map(i -> big(s).get("domain", "").length())
                        .sum());
        rows.same("java flag, 1,000 times", s -> {
            var flag = s.node().layered(s.withFlags().split("/", -1)).flag("f1", Boolean.class, false);
            return () -> IntStream.range(0, 1_000)
                    .filter(i -> flag.get(Subject.of(i)))
                    .count();
        });
        rows.same("java explain", s -> () -> big(s).explain("gateway.routes.r0.uri"));
        rows.same(
                "java history of a key",
                s -> () -> s.node().map(APP).history("service.part0.url-0", HistoryRange.last(20)));
        rows.same("java history of all", s -> {
            s.commitSingleKeys(20);
            return () -> s.node().audit(HistoryRange.last(20));
        });
        rows.same(
                "java read the past",
                s -> () -> s.node()
                        .map(APP)
                        .at(2_000L * s.scale())
                        .get("service.part0.url-0")
                        .orElseThrow());
        rows.same("java diff", s -> () -> s.node().map(APP).diff(2_000L * s.scale(), 4_000L * s.scale()));
        rows.same("java status", s -> () -> s.node().status());
        rows.same("java requests, 1,000 times", s -> {
            // The first call turns the check on for good, so the voter is left alone.
            Confab follower = s.follower();
            s.afterRow(follower::close);
            return () -> {
                IntStream.range(0, 1_000)
                        .forEach(i -> follower.requests()
                                .begin("curl", "/orders", null)
                                .end(200));
                return follower;
            };
        });
    }

    private static void writes(Catalog<Site> rows) {
        rows.same("java put", s -> () -> s.node().map(APP).put("k", s.next()).join());
        rows.same(
                "java put, large namespace",
                s -> () -> s.node().map(BIG).put("domain", s.next()).join());
        rows.same("java put and remove a new key, large namespace", s -> () -> {
            s.node().map(BIG).put("new", "1").join();
            return s.node().map(BIG).remove("new").join();
        });
        rows.same("java put, then a layered get, large namespace", s -> () -> {
            s.node().map(BIG).put("other", s.next()).join();
            return big(s).get("other").orElseThrow();
        });
        rows.same("java put under a schema", s -> {
            ConfigMap map = s.node().map(s.withSchema());
            return () -> map.put(WEIGHT, s.next()).join();
        });
        rows.growing("java put into a bound map", JavaRows::putIntoBoundMap);
        rows.same(KEY_ROLLBACK, s -> () -> {
            long before = s.revision();
            s.node().map(BIG).put("domain", s.next()).join();
            return s.node().rollback().keys(BIG, "domain").to(before).commit().join();
        });
        rows.growing(
                "java list put",
                s -> () -> s.node()
                        .map("prod/lists")
                        .list("hosts")
                        .put(IntStream.range(0, 100 * s.scale())
                                .mapToObj(i -> "h" + s.next())
                                .toList())
                        .join());
    }

    private static void wholeNamespaces(Catalog<Site> rows) {
        rows.growing("java import, all changed", s -> () -> s.fill("prod/imports", s.routes("m" + s.next())));
        rows.growing(
                "java import that merges",
                s -> () -> s.node()
                        .map("prod/merges")
                        .importValues(s.routes("m" + s.next()), ImportMode.MERGE)
                        .join());
        rows.growing("java import in another order", s -> () -> s.fill("prod/orders", s.shuffled()));
        rows.growing("java import under a schema", s -> {
            String namespace = s.withSchema();
            return () -> s.fill(namespace, s.routes("m" + s.next()));
        });
        rows.growing("java rollback of an import, and back", s -> {
            s.fill("prod/undo", s.routes("a"));
            long full = s.revision();
            s.fill("prod/undo", Map.of("a", "b"));
            long emptied = s.revision();
            return () -> {
                s.node().rollback().namespace("prod/undo").to(full).commit().join();
                return s.node()
                        .rollback()
                        .namespace("prod/undo")
                        .to(emptied)
                        .commit()
                        .join();
            };
        });
        rows.growing("java export", s -> () -> s.node().map(BIG).export(ConfigFormat.YAML));
    }

    private static LayeredMap big(Site s) {
        return s.node().layered("prod", "big", "app");
    }

    private static Callable<?> putIntoBoundMap(Site s) {
        s.fill("prod/bound/app", s.routes("a"));
        var gateway = s.node().layered("prod", "bound", "app").bind("gateway", Gateway.class);
        return () -> {
            String weight = s.next();
            s.node().map("prod/bound/app").put(WEIGHT, weight).join();
            return Site.expect(
                    weight,
                    Objects.requireNonNull(gateway.get().routes().get("r0"))
                            .weight()
                            .toString());
        };
    }
}
