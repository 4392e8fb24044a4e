package dev.confab.client;

import static dev.confab.client.Program.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.fixtures.FreePorts;
import dev.confab.http.HttpApi;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applications that have only confab-client and what it brings. Nothing else notices a client that begins to use Netty or the engine. */
final class RunningClientIT {

    private static final String NAMESPACE = "prod/orders";

    private final String address = FreePorts.address();

    @TempDir
    private Path home;

    @Test
    void shouldRunAPlainClient() throws IOException {
        assertRuns(PlainClient.class, "bcprov|slf4j-simple");
    }

    @Test
    void shouldRunASpringClient() throws IOException {
        assertRuns(SpringClient.class, "bcprov|slf4j-simple|spring-|commons-logging|micrometer-(observation|commons)");
    }

    private void assertRuns(Class<?> main, String ownLibraries) throws IOException {
        List<Path> jars = new ArrayList<>(Jars.ofClient());
        jars.addAll(Jars.named(ownLibraries));
        Path backup = home.resolve("backup");
        try (Confab first = startNode();
                Program client = new Program(jars, main, home, "http://" + address)) {
            try (first) {
                assertFollowsChangesAndRollouts(first, client);
                first.backup(backup);
                assertFollowsTemporaryValues(first.map(NAMESPACE), client);
            }
            Confab.restore(options("restored"), backup);
            try (Confab restored = Confab.start(options("restored")).awaitReady(PATIENCE)) {
                client.awaitValues("size=2 beta=true password=second hosts=[a, b]");
                restored.map(NAMESPACE).put("size", "3").join();
                client.awaitValues("size=3 beta=true password=second hosts=[a, b]");
                assertThat(client.end()).doesNotContain("NoClassDefFoundError", "ClassNotFoundException");
            }
        }
        try (Program inAnOutage = new Program(jars, main, home, "http://" + address)) {
            inAnOutage.awaitValues("size=3 beta=true password=second hosts=[a, b]");
        }
    }

    private static void assertFollowsChangesAndRollouts(Confab node, Program client) {
        client.awaitValues("size=1 beta=false password=first hosts=[]");

        ConfigMap orders = node.map(NAMESPACE);
        orders.put("flags.beta", "false if tier = free; true").join();
        orders.put("password", "second").join();
        node.map("prod").list("db.hosts").put(List.of("a", "b")).join();
        client.awaitValues("size=1 beta=true password=second hosts=[a, b]");

        assertThat(rollOut(node, "many")).isEqualTo(RolloutPhase.ABORTED);
        assertThat(rollOut(node, "2")).isEqualTo(RolloutPhase.PROMOTED);
    }

    /** Leaves a temporary list, which hides the longer one of the layer below. */
    private static void assertFollowsTemporaryValues(ConfigMap orders, Program client) {
        orders.put("size", "9", Duration.ofHours(1)).join();
        orders.list("db.hosts").put(List.of("c"), Duration.ofHours(1)).join();
        client.awaitValues("size=9 beta=true password=second hosts=[c]");

        orders.put("size", "8", Duration.ofSeconds(1)).join();
        client.awaitValues("size=2 beta=true password=second hosts=[c]");
    }

    private Confab startNode() throws IOException {
        Files.writeString(home.resolve("token"), "t".repeat(32));
        TestSealKey key = TestSealKey.generate();
        key.writePrivate(home.resolve("seal.key"));
        Confab node = Confab.start(options("first")).awaitReady(PATIENCE);
        node.sealing(NAMESPACE).to(key.publicKey()).join();
        node.map(NAMESPACE).put("size", "1").join();
        node.map(NAMESPACE).put("password", "first").join();
        return node;
    }

    private ConfabOptions options(String node) {
        return ConfabOptions.builder()
                .node(node)
                .listen(FreePorts.address())
                .dataDirectory(home.resolve(node))
                .httpApi(HttpApi.on(address).layersToken("orders", home.resolve("token"), NAMESPACE))
                .writeDeadline(PATIENCE)
                .build();
    }

    private static RolloutPhase rollOut(Confab node, String size) {
        String id = node.rollout()
                .put(NAMESPACE, "size", size)
                .steps(Step.nodes(1))
                .observe(Duration.ofSeconds(2))
                .start()
                .join();
        return node.rollout(id).awaitEnd(PATIENCE).join().phase();
    }
}
