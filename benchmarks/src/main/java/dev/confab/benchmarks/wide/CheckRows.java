package dev.confab.benchmarks.wide;

import static dev.confab.benchmarks.wide.Site.APP;
import static dev.confab.benchmarks.wide.Site.BIG;

import dev.confab.ConfigMap;
import dev.confab.benchmarks.Data;
import dev.confab.model.BreakingWriteException;
import dev.confab.schema.Rule;
import dev.confab.sealing.SealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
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
        rows.same("check, 100 puts at once that fit a schedule, large namespace", s -> burst(s, 0));
        rows.same("check, 100 puts at once that conflict with a schedule, large namespace", s -> burst(s, 300_000_000));
        rows.same("check, a new key beside a sealed layer, large namespace", s -> {
            ConfigMap map = besideSealedLayer(s);
            return () -> {
                map.put("new", s.next()).join();
                return map.remove("new").join();
            };
        });
        rows.same("check, a refused password beside a sealed layer, large namespace", s -> {
            ConfigMap map = besideSealedLayer(s);
            return () -> refusal(map.put("mail.password", "Xk29-fjq7-Lm" + s.next()));
        });
        rows.same("check, a secret in a new namespace, beside a sealed layer", s -> {
            besideSealedLayer(s);
            return () -> s.node()
                    .map("prod/fresh" + s.next())
                    .put("mail.password", "Xk29-fjq7-Lm")
                    .join();
        });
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

    /** From 200,000,000 on, the voters are going to drop the schedule, so each put needs a trial. */
    private static Callable<?> burst(Site s, int least) {
        ConfigMap map = s.node().map(s.withSchema());
        map.put("max", "900000000").join();
        map.put("min", Integer.toString(least)).join();
        s.node()
                .schema(map.name())
                .set(Rule.compare("pool", "min", "<=", "max"))
                .join();
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        s.node()
                .transaction()
                .force()
                .put(map.name(), "max", "200000000")
                .effectiveAt(tomorrow)
                .commit()
                .join();
        PendingRows.cancelAfterRow(s);
        return () -> {
            Site.all(100, i -> map.put("min", Integer.toString(least + Integer.parseInt(s.next()))));
            return map;
        };
    }

    /** A large namespace, whose layer {@code secrets} has 10 values times the scale. */
    private static ConfigMap besideSealedLayer(Site s) throws IOException {
        String namespace = "prod/sealed" + s.next();
        s.fill(namespace, s.routes("a"));
        s.node()
                .sealing(namespace + "/secrets")
                .to(SealKey.pem(Files.write(s.path("seal.key"), Data.privateKey()))
                        .publicKey())
                .join();
        Site.all(10 * s.scale(), i -> s.node().map(namespace + "/secrets").put("db" + i + ".password", "secret"));
        return s.node().map(namespace);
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
