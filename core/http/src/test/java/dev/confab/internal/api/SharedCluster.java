package dev.confab.internal.api;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Gives the tests of a class one {@link ServedCluster}, and a seed. */
abstract class SharedCluster {
    static final long SEED = Long.getLong("confab.api.seed", 32);

    static ServedCluster served;
    static ApiClient admin;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        served = new ServedCluster(home);
        admin = served.admin;
    }

    @AfterAll
    static void stop() {
        served.close();
    }

    /** Returns when the serving node has that write of the voter. */
    static void applied(CompletableFuture<?> write) {
        write.thenCompose(done -> served.node.sync()).join();
    }

    static <T> T any(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
