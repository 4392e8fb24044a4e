package dev.confab.benchmarks.wide;

import static dev.confab.benchmarks.wide.Site.PATIENCE;

import dev.confab.LayeredMap;
import dev.confab.Overrides;
import dev.confab.watch.Watch;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/** Reads and listeners on large layers with variables on top. They ask for keys in another spelling than the stored one. */
final class LayerRows {

    private static final String NAMESPACE = "prod/spelled/app";
    private static final String STORED = "gateway.routes.r0.readTimeout";
    private static final String ASKED = "gateway.routes.r0.read-timeout";
    private static final String OVERRIDDEN = "gateway.routes.r7919.read-timeout";
    private static final Map<String, String> VARIABLES =
            Map.of("SHOP_GATEWAY_ROUTES_R7919_READ_TIMEOUT", "7s", "SHOP_GATEWAY_ROUTES_R7919_PATHS", "/a,/b");

    private LayerRows() {}

    static void addTo(Catalog<Site> rows) {
        rows.same("layers, get in another spelling, 1,000 times", s -> gets(layers(s), ASKED));
        rows.same("layers, get of a variable, 1,000 times", s -> gets(layers(s), OVERRIDDEN));
        rows.same("layers, get of a missing key, 1,000 times", s -> {
            LayeredMap layers = layers(s);
            return () -> IntStream.range(0, 1_000)
                    .map(i -> layers.get("gateway.routes.r0.no-such-key", "").length())
                    .sum();
        });
        rows.same("layers, a put, then a get in another spelling", s -> {
            LayeredMap layers = layers(s);
            return () -> {
                String value = s.next();
                s.node().map(NAMESPACE).put(STORED, value).join();
                return Site.expect(value, layers.get(ASKED, ""));
            };
        });
        rows.same("layers, a new key and its removal, each with a get", s -> {
            LayeredMap layers = layers(s);
            return () -> {
                s.node().map(NAMESPACE).put("gateway.newKey", "new").join();
                Site.expect("new", layers.get("gateway.new-key", ""));
                s.node().map(NAMESPACE).remove("gateway.newKey").join();
                return Site.expect("7s", layers.get(OVERRIDDEN, ""));
            };
        });
        rows.same("layers, a put to a listener of another spelling", s -> {
            Semaphore arrived = new Semaphore(0);
            s.afterRow(layers(s).listen(Watch.key(ASKED), event -> arrived.release())::close);
            return () -> putAndAwait(s, arrived);
        });
        rows.same("layers, follow a setting until its first change", s -> {
            var setting = layers(s).setting(ASKED, String.class, "");
            return () -> {
                Semaphore arrived = new Semaphore(0);
                var following = setting.follow(value -> arrived.release());
                try (following) {
                    await(arrived);
                    return putAndAwait(s, arrived);
                }
            };
        });
        rows.growing("layers, toMap with variables", s -> layers(s)::toMap);
    }

    private static LayeredMap layers(Site s) throws ReflectiveOperationException {
        s.fill(NAMESPACE, s.routes("a"));
        // The public method reads the variables of this process.
        Method environment = Overrides.class.getDeclaredMethod("environment", String.class, Map.class);
        environment.setAccessible(true);
        return s.node().layered(NAMESPACE.split("/", -1)).overriddenBy((Overrides)
                environment.invoke(null, "SHOP_", VARIABLES));
    }

    private static Callable<?> gets(LayeredMap layers, String key) {
        return () -> IntStream.range(0, 1_000)
                .map(i -> layers.get(key).orElseThrow().length())
                .sum();
    }

    private static Object putAndAwait(Site s, Semaphore arrived) throws InterruptedException, TimeoutException {
        Object put = s.node().map(NAMESPACE).put(STORED, s.next()).join();
        await(arrived);
        return put;
    }

    static void await(Semaphore arrived) throws InterruptedException, TimeoutException {
        if (!arrived.tryAcquire(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
            throw new TimeoutException("the listener was not called");
        }
    }
}
