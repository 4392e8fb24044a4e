package dev.confab.faulttest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.faulttest.environment.Environment;
import dev.confab.faulttest.process.ClusterLayout;
import dev.confab.faulttest.process.ProcessCluster;
import dev.confab.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A commit that is on any node's disk is never given up because of a snapshot, however often all nodes are killed. */
@Tag("alone")
final class HistoryKillTest {

    private static final int VOTER = 0;
    private static final int KEEPER = 1;
    private static final List<Integer> ALL = List.of(VOTER, KEEPER, 2);
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void shouldKeepTheLastCopyOfTheHistoryThroughKillsOfAllNodes(@TempDir Path home) throws IOException {
        try (ProcessCluster cluster =
                ProcessCluster.start(home, ClusterLayout.of(ALL.size(), 1), Environment.plain())) {
            put(cluster, KEEPER, "before");
            List<String> stored = audited(cluster, KEEPER);
            cluster.close(KEEPER);
            put(cluster, VOTER, "away");
            cluster.close(VOTER); // so that it has only a snapshot to give
            cluster.kill(cluster.alive());
            for (int other : List.of(VOTER, 2)) {
                TestCluster.delete(cluster.directory(other).resolve("history"));
            }

            for (int round = 0; round < 3; round++) {
                cluster.kill(cluster.alive());
                ALL.forEach(cluster::launch);
                ALL.forEach(cluster::awaitReady);
                put(cluster, KEEPER, "round" + round);
            }

            assertThat(stored).hasSizeGreaterThan(10);
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(audited(cluster, KEEPER)).containsAll(stored));
        }
    }

    private static void put(ProcessCluster cluster, int node, String value) {
        for (int i = 0; i < 10; i++) {
            String command = "put prod/orders key" + i + " " + value;
            await().pollDelay(Duration.ZERO)
                    .atMost(PATIENCE)
                    .until(() -> cluster.process(node).ask(command, PATIENCE).startsWith("ok"));
        }
    }

    /** With the answer's first word. */
    private static List<String> audited(ProcessCluster cluster, int node) {
        return List.of(cluster.process(node).ask("audited", PATIENCE).split("[\t ]", -1));
    }
}
