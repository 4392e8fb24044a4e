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
        try (Confab node = startNode();
                Program client = new Program(jars, main, home, "http://" + address)) {
            client.awaitValues("size=1 beta=false password=first");

            ConfigMap orders = node.map(NAMESPACE);
            orders.put("flags.beta", "false if tier = free; true").join();
            orders.put("password", "second").join();
            client.awaitValues("size=1 beta=true password=second");

            assertThat(rollOut(node, "many")).isEqualTo(RolloutPhase.ABORTED);
            assertThat(rollOut(node, "2")).isEqualTo(RolloutPhase.PROMOTED);
            orders.put("size", "3").join();
            client.awaitValues("size=3 beta=true password=second");
            assertThat(client.end()).doesNotContain("NoClassDefFoundError", "ClassNotFoundException");
        }
        try (Program inAnOutage = new Program(jars, main, home, "http://" + address)) {
            inAnOutage.awaitValues("size=3 beta=true password=second");
        }
    }

    private Confab startNode() throws IOException {
        Path token = Files.writeString(home.resolve("token"), "t".repeat(32));
        TestSealKey key = TestSealKey.generate();
        key.writePrivate(home.resolve("seal.key"));
        Confab node = Confab.start(ConfabOptions.builder()
                        .httpApi(HttpApi.on(address).layersToken("orders", token, NAMESPACE))
                        .writeDeadline(PATIENCE)
                        .build())
                .awaitReady(PATIENCE);
        node.sealing(NAMESPACE).to(key.publicKey()).join();
        node.map(NAMESPACE).put("size", "1").join();
        node.map(NAMESPACE).put("password", "first").join();
        return node;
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
