package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.confab.fixtures.FreePorts;
import dev.confab.model.IndeterminateWriteException;
import dev.confab.model.NoQuorumException;
import dev.confab.testing.Members;
import dev.confab.testing.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Three voters that go and come back, alone, together, and elsewhere. */
@Tag("slow")
final class RestartTest {

    private static final Duration SHORT = Duration.ofSeconds(1);

    @TempDir
    private Path home;

    private TestCluster cluster;

    @BeforeEach
    void create() {
        cluster = TestCluster.of(home, 3);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    @Execution(CONCURRENT)
    void shouldServeFromItsDiskWithoutAnyPeer() {
        cluster.startAll();
        cluster.node(0).map("app").put("a", "1").join();
        cluster.awaitEqualHeads();
        cluster.close();

        Confab alone = cluster.start(0).awaitReady(Duration.ofMillis(1));

        assertThat(alone.map("app").get("a")).contains("1");
        assertThat(alone.status().isReady()).isTrue();
        long start = System.nanoTime();
        assertThatThrownBy(() -> alone.map("app").within(SHORT).put("a", "2").join())
                .hasCauseInstanceOf(NoQuorumException.class)
                .hasMessageContaining("nothing was written")
                .hasMessageContaining("try again");
        assertThat(Duration.ofNanos(System.nanoTime() - start))
                .isBetween(SHORT, TestCluster.PATIENCE.dividedBy(2)); // less than the node's own deadline
    }

    /** Proves that what an application binds once, right after its start, is what the cluster has, and not what the disk had. */
    @Test
    @Execution(CONCURRENT)
    @Tag("system")
    void shouldReadWhatWasWrittenWhileItWasAway() {
        cluster.startAll();
        cluster.node(0).map("app").put("pool", "5").join();
        cluster.awaitEqualHeads();
        cluster.stop(2);
        for (int i = 0; i < 50; i++) {
            cluster.node(0).map("app").put("pool", "1" + i).join();
        }

        cluster.tuned(options -> options.liveStartWithin(TestCluster.PATIENCE));
        Confab back = cluster.start(2).awaitReady(TestCluster.PATIENCE);

        assertThat(back.map("app").get("pool")).contains("149");
        assertThat(back.freshness().isLive()).isTrue();
    }

    /** Proves that nobody is waited for whose machine says that it is down. */
    @Test
    @Execution(CONCURRENT)
    @Tag("system")
    void shouldNotWaitForNodesThatAreDown() {
        cluster.startAll();
        cluster.node(0).map("app").put("a", "1").join();
        cluster.awaitEqualHeads();
        cluster.close();
        cluster.tuned(options -> options.liveStartWithin(TestCluster.PATIENCE));

        long beginNanos = System.nanoTime();
        Confab alone = cluster.start(0).awaitReady(TestCluster.PATIENCE);

        assertThat(Duration.ofNanos(System.nanoTime() - beginNanos)).isLessThan(Duration.ofSeconds(10));
        assertThat(alone.map("app").get("a")).contains("1");
    }

    @Test
    @Execution(CONCURRENT)
    @Tag("system")
    void shouldServeFromItsDiskWhereASeedHasBecomeUnknown() {
        cluster.startAll();
        cluster.node(0).map("app").put("a", "1").join();
        cluster.awaitEqualHeads();
        cluster.close();

        cluster.tuned(options -> options.seeds("no-such-host.invalid:7600"));
        Confab alone = cluster.start(0).awaitReady(Duration.ofMillis(1));

        assertThat(alone.map("app").get("a")).contains("1");
    }

    @Test
    @Execution(CONCURRENT)
    void shouldLoseNothingThatWasAcknowledgedWhenAllStop() {
        cluster.startAll();
        for (int i = 0; i < 50; i++) {
            cluster.node(i % 3).map("app").put("key-" + i, "value-" + i).join();
        }

        cluster.close();
        cluster.startAll();

        cluster.node(0).sync().join();
        for (int i = 0; i < 50; i++) {
            assertThat(cluster.node(0).map("app").get("key-" + i)).contains("value-" + i);
        }
        cluster.node(1).map("app").put("after", "all").join();
        cluster.awaitEqualHeads();
    }

    @Test
    @Execution(CONCURRENT)
    @Tag("system")
    void shouldBeFoundAgainAtAnotherPort() {
        cluster.startAll();
        cluster.node(0).map("app").put("a", "1").join();
        cluster.stop(2);

        String elsewhere = FreePorts.address();
        cluster.tuned(options -> options.listen(elsewhere));
        Confab moved = cluster.start(2);

        await().atMost(TestCluster.PATIENCE)
                .untilAsserted(() -> assertThat(cluster.node(0).status().peers())
                        .anyMatch(peer ->
                                peer.node().equals("node-2") && peer.address().equals(elsewhere)));
        cluster.stop(1); // now the one that moved is needed for the majority
        cluster.node(0).map("app").within(TestCluster.PATIENCE).put("a", "2").join();
        await().until(() -> moved.map("app").get("a", "").equals("2"));
        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(moved.status().problem()).isEmpty());
    }

    @Test
    @Execution(CONCURRENT)
    void shouldReadOnWithoutAQuorumAndWriteAgainWithIt() {
        cluster.steady().startAll(); // the leader must stay in office for longer than the others take to close
        int leader = cluster.leader();
        ConfigMap map = cluster.node(leader).map("app");
        // through the leader: without a recent view, it would refuse the next write before proposing it
        map.within(TestCluster.PATIENCE).put("a", "1").join();
        cluster.awaitEqualHeads();
        int one = (leader + 1) % 3;
        int two = (leader + 2) % 3;
        cluster.stop(one);
        cluster.stop(two);

        // the engine of a leader takes the entry although nobody is left to agree: it may yet be committed
        assertThatThrownBy(() -> map.within(SHORT).put("a", "in doubt").join())
                .hasCauseInstanceOf(IndeterminateWriteException.class)
                .hasMessageContaining("may or may not be committed")
                .hasMessageContaining("check the value");
        // it steps down when it has heard of nobody for a while; from then on nothing is taken
        await().atMost(TestCluster.PATIENCE)
                .until(() -> cluster.node(leader).leader().isEmpty());
        assertThatThrownBy(() -> map.within(SHORT).put("a", "not written").join())
                .hasCauseInstanceOf(NoQuorumException.class);
        assertThat(map.get("a")).contains("1");
        assertThat(cluster.node(leader).status().isReady()).isTrue();

        CompletableFuture<?> patient = map.within(TestCluster.PATIENCE).put("b", "2");
        cluster.start(one);
        patient.join();

        assertThat(map.get("b")).contains("2");
        assertThat(map.get("a")).hasValueSatisfying(value -> assertThat(value).isIn("1", "in doubt"));
    }

    /** A node is for a moment taken for its own twin when it comes back elsewhere; and a real twin stays outside. */
    @Test
    @Execution(CONCURRENT)
    @Tag("system")
    void shouldKeepASecondNodeOfOneNameOut() {
        cluster.startAll();
        Confab first = cluster.join("guest");
        cluster.node(0).map("app").put("a", "1").join();
        Members.awaitHeard(cluster.nodes(), first); // a seed refuses a twin only while it is connected with the first

        Confab second = Confab.start(ConfabOptions.builder()
                .cluster("test")
                .node("guest")
                .seeds(cluster.addresses())
                .build());
        try (second) {
            await().untilAsserted(() -> assertThat(second.status().problem())
                    .hasValueSatisfying(problem -> assertThat(problem).contains("already lives at")));
            assertThatThrownBy(() -> second.awaitReady(Duration.ofSeconds(3)))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("a node named guest already lives at")
                    .hasMessageContaining(first.status().address())
                    .hasMessageContaining("give each node its own name");

            first.map("app").put("a", "2").join();
            await().until(() -> cluster.nodes().stream()
                    .allMatch(node -> node.map("app").get("a", "").equals("2")));
            await().untilAsserted(() -> assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat(node.status().problem()).isEmpty()));

            first.close();
            second.awaitReady(TestCluster.PATIENCE); // the refusal was not for good
            await().untilAsserted(() -> assertThat(second.map("app").get("a")).contains("2"));
        }
    }
}
