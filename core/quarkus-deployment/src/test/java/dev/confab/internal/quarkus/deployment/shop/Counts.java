package dev.confab.internal.quarkus.deployment.shop;

import dev.confab.Confab;
import dev.confab.internal.framework.RequestCheck;
import dev.confab.internal.rollout.RequestLog;
import io.vertx.ext.web.Router;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Serves what the request log has counted, at a path that it does not count. So reading starts no poll. */
@Singleton
public class Counts {

    private final long beganNanos = System.nanoTime() - TimeUnit.HOURS.toNanos(1);

    /** With these limits, only abandoned requests are slow. */
    private final Object limits = create("EarlierRequests$Limits", Long.MAX_VALUE, Long.MAX_VALUE, 0L);

    private final Object tally = create("RequestTally", beganNanos, limits, true);

    void add(@Observes Router router, Confab confab) {
        RequestLog log = new RequestCheck(0.05).start(confab);
        call(log, "attach", tally);
        router.get("/q/counts").handler(request -> request.end(read(log).toString()));
        router.get("/q/poll").handler(request -> {
            call(log, "poll", System.nanoTime());
            request.end();
        });
    }

    private List<Object> read(RequestLog log) {
        Object reading = call(tally, "read", List.of(), limits, 0L);
        Object total = call(reading, "count");
        Object durations = call(call(call(log, "history"), "since", beganNanos), "durations");
        return List.of(
                call(total, "requests"),
                call(total, "errors"),
                call(total, "slow"),
                call(total, "refused"),
                ((Collection<?>) call(log, "open")).size(),
                call(durations, "countAbove", 0L),
                call(reading, "hidingFailures"));
    }

    private static Object create(String name, Object... arguments) {
        try {
            Constructor<?> constructor = Class.forName(RequestLog.class.getPackageName() + "." + name)
                    .getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object call(Object target, String name, Object... arguments) {
        Method method = Arrays.stream(target.getClass().getDeclaredMethods())
                .filter(candidate -> candidate.getName().equals(name))
                .findFirst()
                .orElseThrow();
        method.setAccessible(true);
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
