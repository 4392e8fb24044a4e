package dev.confab.benchmarks.wide;

import static dev.confab.benchmarks.wide.Site.APP;
import static dev.confab.benchmarks.wide.Site.BIG;

import dev.confab.ConfigMap;
import dev.confab.model.BreakingWriteException;
import dev.confab.schema.Rule;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

/** Writes that the checks before a commit have to look at. Each changes little, beside much that stays. */
final class CheckRows {

    private static final String LIST = "gateway.routes.r0.paths";
    private static final String FIRST_ITEM = LIST + "[0]";
    private static final String WEIGHT = "gateway.routes.r0.weight";

    private CheckRows() {}

    static void addTo(Catalog<Site> rows) {

        rows.same(
                "check, a refused write, large namespace",
                s -> () -> refusal(s.node().map(BIG).remove(FIRST_ITEM)));
        rows.same("check, a forced write and its repair, large namespace", s -> () -> {
            s.node().map(BIG).force().remove(FIRST_ITEM).join();
            return s.node().map(BIG).put(FIRST_ITEM, "/a/0").join();
        });
        rows.same("check, a list edit, large namespace", s -> () -> {
            s.node().map(BIG).put(LIST + "[2]", s.next()).join();
            return s.node().map(BIG).list(LIST).removeItem(1).join();
        });
        rows.growing("check, the edit of a long list", s -> {
            ConfigMap map = s.node().map("prod/long-list");
            int items = 100 * s.scale();
            map.list("hosts")
                    .put(IntStream.range(0, items).mapToObj(i -> "h" + i).toList())
                    .join();
            return () -> {
                map.list("hosts").removeItem(0).join();
                return map.put("hosts[" + (items - 1) + "]", s.next()).join();
            };
        });
        rows.same("check, a flag among many", s -> {
            ConfigMap map = s.node().map(s.withFlags());
            return () -> map.put("flags.f1", "true if tier = t" + s.next() + "; false")
                    .join();
        });
        rows.same("check, a refused flag among many", s -> {
            ConfigMap map = s.node().map(s.withFlags());
            return () -> refusal(map.put("flags.f1", "flase"));
        });
        rows.same("check, a put beside schedules of other namespaces", s -> {
            PendingRows.schedule(s, 100 * s.scale(), i -> Site.app(20 + i % 30));
            return () -> s.node().map(APP).put("k", s.next()).join();
        });
        rows.growing(
                "check, a put beside many schedules that a rule compares",
                s -> putBesideSchedules(s, "prod/pool", 20 * s.scale()));
        rows.same(
                "check, a put beside ten such schedules, large namespace",
                s -> putBesideSchedules(s, s.withSchema(), 10));
        rows.same("check, a put under a parent's rule, large namespaces", s -> {
            ConfigMap child = childOfRules(s);
            return () -> child.put(WEIGHT, s.next()).join();
        });
        rows.same("check, a put that a parent's rule refuses", s -> {
            ConfigMap child = childOfRules(s);
            return () -> refusal(child.put(WEIGHT, "heavy"));
        });
        rows.growing("check, an import under a parent's rules", s -> {
            String child = childOfRules(s).name();
            return () -> s.fill(child, s.routes("m" + s.next()));
        });
    }

    private static Callable<?> putBesideSchedules(Site s, String namespace, int schedules) {
        ConfigMap map = s.node().map(namespace);
        map.put("max", "100000000").join();
        s.node().schema(namespace).set(Rule.compare("pool", "min", "<=", "max")).join();
        PendingRows.schedule(s, schedules, i -> namespace);
        return () -> map.put("min", s.next()).join();
    }

    private static ConfigMap childOfRules(Site s) {
        String child = s.withSchema() + "/child";
        s.fill(child, s.routes("a"));
        return s.node().map(child);
    }

    private static BreakingWriteException refusal(CompletableFuture<?> write) {
        try {
            throw new IllegalStateException("expected a refusal, found " + write.join());
        } catch (CompletionException e) {
            if (e.getCause() instanceof BreakingWriteException refusal) {
                return refusal;
            }
            throw e;
        }
    }
}
