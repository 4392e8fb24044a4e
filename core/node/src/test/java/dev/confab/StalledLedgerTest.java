package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.internal.concurrent.SerialExecutor;
import dev.confab.runtime.ClusterReport;
import dev.confab.runtime.Connection;
import dev.confab.testing.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("system")
@Isolated("it finds a thread by its name")
final class StalledLedgerTest {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Test
    void shouldReportAndReplaceAVoterThatGossipsButWhoseRaftThreadHangs(@TempDir Path home) {
        CompletableFuture<Void> gate = new CompletableFuture<>();
        try (TestCluster cluster = TestCluster.of(home, 3)
                .tuned(options -> options.voterPatience(Duration.ofSeconds(5)))
                .startAll()) {
            Confab healthy = cluster.node(cluster.leader());
            Confab sick = cluster.nodes().get((cluster.nodes().indexOf(healthy) + 1) % 3);
            String name = sick.status().node();

            await().until(() -> raftThreadOf(name), Optional::isPresent)
                    .orElseThrow()
                    .execute(gate::join);

            await().atMost(PATIENCE).untilAsserted(() -> {
                assertThat(healthy.inspect().join().voters())
                        .filteredOn(voter -> !voter.isAnswering())
                        .extracting(ClusterReport.Voter::node)
                        .containsExactly(name);
                assertThat(sick.connection()).isEqualTo(Connection.DEGRADED);
                assertThat(sick.status().problem().orElse("none")).contains("the ledger has been stalled");
            });

            cluster.join("spare", options -> options.dataDirectory(home.resolve("spare")));

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(healthy.status().voters())
                            .contains("spare")
                            .doesNotContain(name));
            gate.complete(null);
        } finally {
            gate.complete(null);
        }
    }

    /** A sleeping thread is parked on its executor. */
    private static Optional<SerialExecutor> raftThreadOf(String node) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().matches("raft-server-" + node + "@\\w+"))
                .map(LockSupport::getBlocker)
                .filter(SerialExecutor.class::isInstance)
                .map(SerialExecutor.class::cast)
                .findFirst();
    }
}
