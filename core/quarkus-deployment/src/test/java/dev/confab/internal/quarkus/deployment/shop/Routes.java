package dev.confab.internal.quarkus.deployment.shop;

import io.vertx.ext.web.Router;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.concurrent.Semaphore;

/** The endpoints as routes of Vert.x, and those that all stacks share. */
@Singleton
public class Routes {

    private static final Semaphore RELEASES = new Semaphore(0);

    /** Blocks until the test calls {@code /q/release}. */
    static void hang() {
        RELEASES.acquireUninterruptibly();
    }

    static void release() {
        RELEASES.release();
    }

    void add(@Observes Router router) {
        router.get("/q/health")
                .handler(request -> request.response().setStatusCode(503).end());
        router.get("/q/release").handler(request -> {
            release();
            request.end();
        });
        router.get("/moved").handler(request -> request.reroute("/rest/status/502"));
        router.get("/graphql").handler(request -> request.end("{}"));
        router.get("/query")
                .handler(request -> request.response()
                        .putHeader("Content-Type", "application/graphql-response+json")
                        .end("{}"));
        router.get("/socket").handler(request -> request.request().toWebSocket());

        router.get("/route/status/:code")
                .handler(request -> request.response()
                        .setStatusCode(Integer.parseInt(request.pathParam("code")))
                        .end("text"));
        router.get("/route/throw").handler(request -> {
            throw new IllegalStateException("no database");
        });
        router.get("/route/break").handler(request -> {
            request.response().setChunked(true).write("text");
            throw new IllegalStateException("no database");
        });
        router.get("/route/hang")
                .blockingHandler(
                        request -> {
                            hang();
                            request.end("text");
                        },
                        false);
        router.get("/route/download")
                .handler(request -> request.response().setChunked(true).write("text"));
        router.get("/route/events")
                .handler(request -> request.response()
                        .setChunked(true)
                        .putHeader("Content-Type", "text/event-stream")
                        .write("data: text\n\n"));
    }
}
