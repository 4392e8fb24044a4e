package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.confab.testing.TestCluster;
import dev.confab.watch.Watch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** A node whose copy on disk fails, is damaged, or is another cluster's. */
@Tag("system")
final class CopyOnDiskTest {

    private static final String COPY = "replica.snapshot";

    @TempDir
    private Path home;

    @TempDir
    private Path elsewhere;

    private TestCluster cluster;

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Proves that a disk that takes no copy costs neither reads nor writes nor listeners, is said in the status, and passes. */
    @Test
    @Execution(CONCURRENT)
    void shouldGoOnWithoutItsCopyAndSaySo() throws IOException {
        cluster = TestCluster.of(home, 1).startAll();
        Confab node = cluster.node(0);
        List<String> heard = new CopyOnWriteArrayList<>();
        node.map("app")
                .listen(Watch.key("a"), event -> heard.add(node.map("app").get("a", "?")));
        await().until(() -> Files.exists(cluster.directory(0).resolve(COPY))); // its temporary file is gone then
        Path inTheWay = Files.createDirectories(
                home.resolve("node-0").resolve(COPY + ".tmp").resolve("in the way"));

        node.map("app").put("a", "1").join();
        node.map("app").put("large", "x".repeat(100_000)).join();
        node.map("app").put("large", "y".repeat(100_000)).join(); // the commits outgrow the copy
        await().atMost(TestCluster.PATIENCE)
                .untilAsserted(() -> assertThat(node.status().problem())
                        .hasValueSatisfying(problem -> assertThat(problem).contains(COPY + ".tmp")));
        node.map("app").put("a", "2").join();
        await().until(() -> heard.contains("2"));
        assertThat(node.map("app").get("a")).contains("2");
        assertThat(node.status().isReady()).isTrue();

        Files.delete(inTheWay);
        Files.delete(inTheWay.getParent());
        await().atMost(TestCluster.PATIENCE)
                .untilAsserted(() -> assertThat(node.status().problem()).isEmpty());
    }

    /**
     * Proves that a node which was killed reads what it had acknowledged as soon as it is ready, though its copy is older than its log; and
     * that the only voter does not wait for an election timeout.
     */
    @Test
    @Execution(CONCURRENT)
    void shouldReadItsOwnLogBeforeItIsReady() throws IOException {
        cluster = TestCluster.of(home, 1)
                .tuned(options ->
                        options.electionTimeout(Duration.ofSeconds(20)).liveStartWithin(TestCluster.PATIENCE))
                .startAll();
        for (int i = 1; i <= 50; i++) {
            cluster.node(0).map("app").put("limit", "" + i).join();
        }
        copy(home.resolve("node-0"), elsewhere.resolve("node-0")); // as the disk is after a kill

        try (TestCluster killed = TestCluster.of(elsewhere, 1)
                .tuned(options ->
                        options.electionTimeout(Duration.ofSeconds(20)).liveStartWithin(TestCluster.PATIENCE))) {
            long beginNanos = System.nanoTime();
            Confab node = killed.start(0).awaitReady(TestCluster.PATIENCE);

            assertThat(node.map("app").get("limit")).contains("50");
            assertThat(Duration.ofNanos(System.nanoTime() - beginNanos)).isLessThan(Duration.ofSeconds(15));
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try {
            Files.copy(from, to);
        } catch (NoSuchFileException e) {
            return; // a temporary file of the running node
        }
        if (Files.isDirectory(from)) {
            try (Stream<Path> files = Files.list(from)) {
                for (Path file : files.toList()) {
                    copy(file, to.resolve(file.getFileName()));
                }
            }
        }
    }

    /** Proves that a file of another cluster does not keep a node down that has one of its own, nor the commits behind that. */
    @Test
    @Execution(CONCURRENT)
    void shouldStartFromTheOneBeforeWhereTheNewestIsForeign() throws IOException {
        try (TestCluster other = TestCluster.of(elsewhere, 1).startAll()) {
            other.node(0).map("app").put("a", "foreign").join();
        }
        leaveTwoGenerations();
        Path copy = home.resolve("node-0").resolve(COPY);
        Files.copy(elsewhere.resolve("node-0").resolve(COPY), copy, StandardCopyOption.REPLACE_EXISTING);

        Confab alone = cluster.start(0).awaitReady(Duration.ofMillis(1));

        assertThat(alone.map("app").get("a")).contains("2");
        assertThat(alone.status().problem()).isEmpty();
        assertThat(home.resolve("node-0").resolve(COPY + ".damaged-1")).exists();
    }

    @Test
    @Execution(CONCURRENT)
    void shouldStartFromTheOneBeforeWhereTheNewestIsDamagedAndCatchUp() throws IOException {
        leaveTwoGenerations();
        Files.write(home.resolve("node-0").resolve(COPY), new byte[100]);
        Files.move(home.resolve("node-0").resolve("history"), elsewhere.resolve("history"));

        Confab alone = cluster.start(0).awaitReady(Duration.ofMillis(1));

        assertThat(alone.map("app").get("a")).contains("1");
        cluster.start(1);
        cluster.start(2);
        await().atMost(TestCluster.PATIENCE)
                .until(() -> alone.map("app").get("a", "").equals("2"));
    }

    /** All stopped: node 0 has "1" in the generation before and "2" in the newest, and cannot get anywhere alone. */
    private void leaveTwoGenerations() {
        cluster = TestCluster.of(home, 3).startAll();
        cluster.node(0).map("app").put("a", "1").join();
        cluster.stop(0);
        cluster.start(0);
        cluster.node(1).map("app").within(TestCluster.PATIENCE).put("a", "2").join();
        cluster.awaitEqualHeads();
        cluster.close();
    }
}
