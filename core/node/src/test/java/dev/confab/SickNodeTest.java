package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.node.Node;
import dev.confab.internal.node.NodeAccess;
import dev.confab.internal.replica.ReplicaObserver;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.State;
import dev.confab.internal.supervision.Vitals;
import dev.confab.model.IndeterminateWriteException;
import dev.confab.runtime.Connection;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node that does not work says so, without the help of its loop. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
final class SickNodeTest {

    private final Confab confab = Confab.startInMemory();
    private final ConfigMap orders = confab.map("prod/orders");
    private final Node node = NodeAccess.CONFAB.get().node(confab);
    private final NodeThreads threads = node.threads();
    private final CompletableFuture<Void> gate = new CompletableFuture<>();

    @AfterEach
    void close() {
        gate.complete(null);
        confab.close();
    }

    @Test
    void shouldNotBeReadyWhileItHeals() {
        await().until(() -> confab.connection() == Connection.READY);
        Vitals part = threads.supervisor().watch("a part");

        part.broke(new OutOfMemoryError("Java heap space"));

        assertImpaired("ran out of heap");
        assertThat(confab.status().hasFailed()).isFalse();

        part.repaired();

        await().until(() -> confab.connection() == Connection.READY);
        assertThat(confab.status().problem()).isEmpty();
    }

    @Test
    void shouldFailForGoodAfterAFailedInitializer() {
        await().until(() -> confab.connection() == Connection.READY);

        threads.loop().execute(() -> {
            throw new NoClassDefFoundError("Could not initialize class a.B");
        });

        await().until(() -> confab.status().hasFailed());
        assertImpaired("restart the process");
        assertThat(node.nodeHealth().mayHaveOnlyCopy()).isTrue();
    }

    @Test
    void shouldFailAWriteWhileTheLoopIsStalledAndWriteAfterwards() {
        stallInACommit();

        assertThatThrownBy(orders.within(Duration.ofMillis(100)).put("a", "2")::join)
                .hasCauseInstanceOf(IndeterminateWriteException.class)
                .hasMessageContaining("the node loop is stalled");

        gate.complete(null);
        orders.put("a", "3").join();
        assertThat(orders.get("a", "")).isEqualTo("3");
    }

    @Test
    void shouldNameAStallAndStillClose() {
        stallInACommit();

        await().atMost(Duration.ofSeconds(30)).until(() -> confab.connection() != Connection.READY);

        assertImpaired("the node loop has been stalled for");
        assertThat(CompletableFuture.runAsync(confab::close)).succeedsWithin(Duration.ofSeconds(10));
    }

    /** There the loop holds the replica's lock. */
    private void stallInACommit() {
        await().until(() -> confab.connection() == Connection.READY);
        threads.loop()
                .execute(() -> node.replica().observe(new ReplicaObserver() {
                    @Override
                    public void onApplied(State before, Commit commit, State after) {
                        gate.join();
                    }

                    @Override
                    public void onJumped(State before, State after) {}
                }));
        var unused = orders.put("a", "1");
        await().until(() -> gate.getNumberOfDependents() > 0);
    }

    private void assertImpaired(String problem) {
        assertThat(confab.connection()).isEqualTo(Connection.DEGRADED);
        assertThat(confab.status().problem().orElse("none")).contains(problem);
        assertThat(confab.metrics().prometheusText()).contains("confab_impaired 1");
    }
}
