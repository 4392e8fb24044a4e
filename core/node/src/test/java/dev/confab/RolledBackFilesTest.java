package dev.confab;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.confab.fixtures.FreePorts;
import dev.confab.fixtures.WideAreaNetwork;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.node.Surveys;
import dev.confab.model.ImportMode;
import dev.confab.source.FileSource;
import dev.confab.source.FileSourceOptions;
import dev.confab.source.SourceProblem;
import dev.confab.testing.Members;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** What real nodes know of those that had the later files. A server votes; the pods have no disk. */
@Tag("slow")
final class RolledBackFilesTest {

    private static final String SERVER = "eu-server";

    private final WideAreaNetwork network = new WideAreaNetwork();
    private final Map<String, Confab> nodes = new HashMap<>();
    private final String serverAddress = FreePorts.address();
    private final String seed = network.relay(SERVER, serverAddress);
    private final Path home;

    RolledBackFilesTest(@TempDir Path home) {
        this.home = home;
    }

    @AfterEach
    void stop() throws IOException {
        network.heal();
        nodes.values().parallelStream().forEach(Confab::close);
        network.close();
    }

    @Test
    @Execution(CONCURRENT)
    void shouldWaitForARunningNodeAndForOneThatIsCutOff() throws IOException {
        publishTwoReleases();
        awaitPublished(pod("eu-3", 2));
        close("eu-2");

        FileSource earlier = pod("eu-4", 1);
        awaitProblem(earlier, "eu-3 may still have the later files");
        close("eu-3");
        awaitPublished(earlier);

        awaitPublished(pod("eu-5", 2));
        awaitPublished(pod("us-1", 2));
        close("eu-5");
        FileSource again = pod("eu-6", 1);
        network.cut("us", "eu");
        awaitProblem(again, "us-1 stopped answering without closing");
        assertThat(node(SERVER).map("orders").get("n")).contains("2");
    }

    @Test
    @Execution(CONCURRENT)
    void shouldPublishNothingAfterTheWholeClusterHasRestarted() throws IOException {
        publishTwoReleases();
        close("eu-2");
        close(SERVER);
        startServer();

        awaitProblem(pod("eu-3", 1), "no node saw eu-2 close");

        assertThat(node(SERVER).map("orders").get("n")).contains("2");
    }

    @Test
    @Execution(CONCURRENT)
    void shouldNotWaitForACutOffNodeWithoutThatSource() throws IOException {
        publishTwoReleases();
        String address = FreePorts.address();
        start("us-1", ConfabOptions.builder().listen(address).advertise(network.relay("us-1", address)));
        node("us-1").map("billing");
        Surveys surveys = NodeAccess.CONFAB.get().node(node(SERVER)).surveys();
        await().atMost(PATIENCE)
                .until(() -> !surveys.reportedLayers(List.of("us-1")).join().isEmpty());
        network.cut("us", "eu");
        await().atMost(PATIENCE).until(() -> node(SERVER).vanishedNodes().contains("us-1"));
        close("eu-2");

        Confab cutOff = Objects.requireNonNull(nodes.remove("us-1")); // a new pod would wait for it
        try (cutOff) {
            awaitPublished(pod("eu-3", 1));
        }

        await().atMost(PATIENCE)
                .until(() -> node(SERVER).map("orders").get("n", "").equals("1"));
    }

    private void publishTwoReleases() throws IOException {
        startServer();
        FileSource first = pod("eu-1", 1);
        awaitPublished(first);
        awaitPublished(pod("eu-2", 2));
        close("eu-1");
    }

    private void startServer() {
        start(
                SERVER,
                ConfabOptions.builder().listen(serverAddress).advertise(seed).dataDirectory(home.resolve(SERVER)));
    }

    private FileSource pod(String name, int release) throws IOException {
        Path file = Files.writeString(
                Files.createDirectory(home.resolve(name)).resolve("orders.properties"), "n=" + release);
        String address = FreePorts.address();
        start(name, ConfabOptions.builder().listen(address).advertise(network.relay(name, address)));
        return node(name)
                .publishFrom(FileSourceOptions.file(file, "orders", ImportMode.REPLACE)
                        .interval(Duration.ofMillis(20))
                        .debounce(Duration.ofMillis(20))
                        .patience(Duration.ZERO)
                        .build());
    }

    private void start(String name, ConfabOptions.Builder options) {
        nodes.put(name, Confab.start(options.node(name).seeds(seed).build()));
        node(name).awaitReady(PATIENCE);
        Members.awaitKnown(List.copyOf(nodes.values()));
    }

    private Confab node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    private void close(String name) {
        node(name).close();
        nodes.remove(name);
    }

    private static void awaitPublished(FileSource source) {
        await().atMost(PATIENCE).until(() -> source.status().isPublished());
    }

    private static void awaitProblem(FileSource source, String text) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(source.status()
                                .problem()
                                .map(SourceProblem::message)
                                .orElse(""))
                        .contains(text));
    }
}
