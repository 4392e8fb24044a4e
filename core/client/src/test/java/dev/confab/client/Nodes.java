package dev.confab.client;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.http.HttpApi;
import dev.confab.internal.gossip.transport.FailureText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Starts each kind of node, tries a restore, and prints each result or error. */
final class Nodes {

    private Nodes() {}

    public static void main(String[] arguments) {
        Path home = Path.of(arguments[0]);
        ConfabOptions voter =
                ConfabOptions.builder().dataDirectory(home.resolve("data")).build();
        attempt("memory", () -> use(Confab.startInMemory()));
        attempt("voter", () -> use(Confab.start(voter)));
        attempt(
                "page",
                () -> use(Confab.start(
                        ConfabOptions.builder().statusPage(arguments[1]).build())));
        attempt(
                "api",
                () -> use(Confab.start(ConfabOptions.builder()
                        .httpApi(HttpApi.on(arguments[1]).layersToken("orders", home.resolve("token"), "prod/orders"))
                        .build())));
        attempt("restore", () -> Confab.restore(voter, home.resolve("missing.backup")));
        attempt("failed request", () -> FailureText.describe(new CompletionException(new IOException("its reason"))));
    }

    private static String use(Confab started) {
        try (Confab confab = started.awaitReady(Duration.ofSeconds(60))) {
            long revision = confab.map("prod").put("a", "works").join().revision();
            confab.map("prod").put("a", "temporary", Duration.ofHours(1)).join();
            confab.map("prod").rollback().to(revision).commit().join();
            require(confab.usage("prod").join().silent().isEmpty(), "it does not answer itself");
            require(
                    confab.awaitApplied(revision, 1, Duration.ofSeconds(60))
                            .join()
                            .isReached(),
                    "it has not applied its write");
            confab.inspect().join();
            confab.sync().join();
            confab.status();
            return confab.map("prod").get("a", "");
        }
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalStateException(otherwise);
        }
    }

    private static void attempt(String name, Supplier<Object> action) {
        try {
            System.out.println(name + ": " + action.get());
        } catch (IllegalStateException e) {
            System.out.println(name + ": " + e.getMessage());
        }
    }
}
