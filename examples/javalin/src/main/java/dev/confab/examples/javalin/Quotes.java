package dev.confab.examples.javalin;

import dev.confab.Confab;
import dev.confab.LayeredMap;
import dev.confab.Requests;
import dev.confab.Requests.Request;
import dev.confab.settings.Flag;
import dev.confab.settings.Setting;
import dev.confab.settings.Subject;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/** A service that quotes the price of a parcel; {@code docs/guide/service.md} runs it on three machines. Thread-safe. */
public final class Quotes {

    private final ScheduledThreadPoolExecutor pool = new ScheduledThreadPoolExecutor(1);

    private final Confab confab = Confab.startFromEnvironment();
    private final LayeredMap values = confab.layers();
    private final Setting<String> carrier = values.setting("carrier", String.class, "post");
    private final Setting<String> password = values.setting("carrier.password", String.class, "");
    private final Flag<Boolean> express = values.flag("express", Boolean.class, false);
    private final Requests requests = confab.requests();

    private void configure(JavalinConfig server) {
        values.setting("pool.size", Integer.class, 8).follow(pool::setCorePoolSize);
        server.jetty.port = values.setting("port", Integer.class, 8080).get();
        server.routes.before(
                http -> http.attribute("confab", requests.begin(http.userAgent(), http.path(), http.contentType())));
        server.requestLogger.http(
                (http, ms) -> http.<Request>attribute("confab").end(http.statusCode()));
        server.routes.get("/quote", this::quote);
    }

    public static void main(String[] arguments) {
        Javalin.create(new Quotes()::configure).start();
    }

    private void quote(Context http) throws ExecutionException, InterruptedException {
        boolean isExpress = express.get(Subject.of(http.ip()));
        String offer = pool.submit(() -> askCarrier(isExpress)).get();
        http.result(offer + ", " + pool.getCorePoolSize() + " threads\n");
    }

    /** Stands for a call to another company, which fails if there is no such carrier. */
    private String askCarrier(boolean isExpress) {
        String name = carrier.get();
        int price = switch (name) {
            case "post" -> 5;
            case "courier" -> 9;
            default -> throw new IllegalStateException("there is no carrier " + name);
        };
        return name + ": " + (isExpress ? 2 * price : price) + " EUR"
                + (password.get().isEmpty() ? "" : ", logged in");
    }
}
