package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.confab.format.ConfigFormat;
import dev.confab.model.VersionedValue;
import dev.confab.rollout.Adoption;
import dev.confab.rollout.RolloutPhase;
import dev.confab.rollout.Step;
import dev.confab.rollout.Usage;
import dev.confab.settings.Setting;
import dev.confab.testing.Reachability;
import dev.confab.testing.TestCluster;
import dev.confab.watch.Watch;
import dev.confab.watch.WatchEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Three voters in this JVM, and canaries that join them. */
final class RolloutClusterTest {

    private static final Duration PATIENCE = TestCluster.PATIENCE;

    @RegisterExtension
    final TestCluster cluster = TestCluster.ofThree().steady();

    @TempDir
    private Path home;

    /** An application that a pool of size 0 kills. Its argument is a seed. */
    static final class Canary {
        public static void main(String[] arguments) throws IOException {
            ConfabOptions.Builder options = canary(arguments[0]);
            try (Confab confab = Confab.start(options.build()).awaitReady(PATIENCE)) {
                confab.map("app").listen(Watch.key("pool").withPresent(), event -> {
                    String size = event.changes().get(0).newValue().orElseThrow();
                    System.out.println(size);
                    if (size.equals("0")) {
                        Runtime.getRuntime().halt(7);
                    }
                });
                System.in.transferTo(System.out);
            }
        }
    }

    private static ConfabOptions.Builder canary(String seed) {
        return ConfabOptions.builder().cluster("test").node("canary").seeds(seed);
    }

    @Test
    @Execution(CONCURRENT)
    @Tag("system")
    void shouldTakeBackAValueThatKillsItsProcess() throws Exception {
        cluster.node(0).map("app").put("pool", "10").join();
        cluster.awaitEqualHeads();
        List<WatchEvent> heard = new CopyOnWriteArrayList<>();
        cluster.nodes().forEach(node -> node.map("app").listen(Watch.namespace(), heard::add));
        Process canary = startCanary();
        try {
            assertThat(canary.inputReader().readLine()).isEqualTo("10");
            awaitPeers(3);

            String id = rollout("0").observe(Duration.ofSeconds(1)).start().join();

            assertThat(cluster.node(0).rollout(id).awaitEnd(PATIENCE).join().toString())
                    .contains("aborted, step 1", "canary: it died");
            assertThat(canary.waitFor()).isEqualTo(7);
            assertThat(heard).isEmpty();
            canary = startCanary();
            assertThat(canary.inputReader().readLine()).isEqualTo("10");
        } finally {
            canary.destroyForcibly().waitFor();
        }
    }

    private Process startCanary() throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Canary.class.getName(),
                        cluster.addresses().get(0))
                .redirectError(home.resolve("canary.log").toFile())
                .start();
    }

    @Test
    @Execution(CONCURRENT)
    void shouldShowTheCandidateToReadsAndTheStableValueToWrites() {
        cluster.node(0).map("app").put("pool", "10").join();
        ConfabOptions options =
                canary(cluster.addresses().get(0)).dataDirectory(home).build();
        try (Confab canary = Confab.start(options).awaitReady(PATIENCE)) {
            awaitPeers(3);
            ConfigMap app = canary.map("app");

            String id = rollout("20").start().join();

            await().atMost(PATIENCE)
                    .until(() ->
                            cluster.node(0).rollout(id).evidence().join().well().containsKey("canary"));
            canary.awaitLive(PATIENCE);
            assertThat(app.bounded(PATIENCE).get("pool")).contains("20");
            assertThat(app.export(ConfigFormat.PROPERTIES)).contains("10");
            assertThat(canary.layered("app").versioned("pool"))
                    .isEqualTo(app.versioned("pool"))
                    .contains(new VersionedValue("10", 1, 2));
            assertThat(app.explain("pool").toString()).contains("step 1 of 2", "this node has it");
            assertThat(cluster.node(0).map("app").explain("pool").toString()).contains("voters come last");
            await().untilAsserted(() ->
                    assertThatThrownBy(() -> canary.promote("canary").join()).hasMessageContaining("gets no vote"));
        }
        try (Confab again = Confab.start(options)) {
            assertThat(again.map("app").get("pool")).contains("20");

            again.awaitReady(PATIENCE).map("app").compareAndSet("pool", 1, "11").join();

            assertThat(again.map("app").get("pool")).contains("11");
            assertThat(again.rollouts().get(0).note()).isEqualTo("canary wrote app pool");
        }
    }

    @Test
    @Execution(CONCURRENT)
    @Tag("system")
    void shouldGoOnUnderAnotherLeaderWithOneVoterAtMost() {
        int leader = cluster.leader();
        RolloutControl control = cluster.node(0)
                .rollout(rollout("20")
                        .observe(Duration.ofMillis(100))
                        .paused()
                        .start()
                        .join());
        await().atMost(PATIENCE).until(() -> control.status().step() == 1);
        control.advance().join();
        await().atMost(PATIENCE).until(() -> control.status().step() == 2);
        assertThat(control.status().nodes()).hasSize(1);

        cluster.node(leader).transferLeadership("node-" + (leader + 1) % 3).join();
        control.resume().join();

        assertThat(control.awaitEnd(PATIENCE).join().toString()).contains("promoted", "1 node ran");
    }

    @Test
    @Execution(CONCURRENT)
    @Tag("system")
    void shouldTakeBackAValueThatTheListenerOfAnotherSpellingRejects() {
        cluster.node(0).map("app").put("pool", "10").join();
        cluster.awaitEqualHeads();
        List<String> heard = new CopyOnWriteArrayList<>();
        cluster.nodes()
                .forEach(node -> node.layered("app").listen(Watch.key("POOL"), event -> {
                    heard.add(event.changes().get(0).newValue().orElseThrow());
                    assertThat(heard).last().isEqualTo("10");
                }));

        RolloutControl control = cluster.node(0).rollout(rollout("0").start().join());

        assertThat(control.awaitEnd(PATIENCE).join().phase()).isEqualTo(RolloutPhase.ABORTED);
        await().atMost(PATIENCE).until(() -> heard.equals(List.of("0", "10")));
    }

    @Test
    @Execution(CONCURRENT)
    @Tag("system")
    void shouldTellWhoAppliedWhoRejectsAndWhoIsBusy() {

        CompletableFuture<Void> released = new CompletableFuture<>();
        cluster.node(1).map("app").setting("pool", Integer.class, 1).onChange((before, now) -> {});
        cluster.node(2).map("app").listen(Watch.key("pool"), event -> released.join());
        long revision = cluster.node(0).map("app").put("pool", "many").join().revision();

        await().atMost(PATIENCE).untilAsserted(() -> {
            Adoption adoption = cluster.node(0)
                    .awaitApplied(revision, 0.6, Duration.ofMillis(500))
                    .join();
            assertThat(adoption.isReached()).isFalse();
            assertThat(adoption.rejecting()).containsOnlyKeys("node-1");
            assertThat(adoption.pending()).containsExactly("node-2");
        });
        released.complete(null);

        assertThat(cluster.node(0).awaitApplied(revision, 0.6, PATIENCE).join().applied())
                .containsExactly("node-0", "node-2");
        Usage usage = await().until(
                        () -> cluster.node(0).usage("app").join(),
                        all -> all.silent().isEmpty());
        assertThat(usage.readers()).containsEntry("pool", List.of("node-1", "node-2"));
    }

    @Test
    @Execution(CONCURRENT)
    @Tag("system")
    void shouldAbortBeforeANodeThatIsUnwellLeaves() {
        String id;
        Setting<Integer> pool;
        try (Confab canary =
                Confab.start(canary(cluster.addresses().get(0)).build()).awaitReady(PATIENCE)) {
            awaitPeers(3);
            id = rollout("many").start().join();
            await().atMost(PATIENCE).until(() -> canary.map("app").get("pool").isPresent());

            pool = canary.map("app").setting("pool", Integer.class, 1);
        }

        assertThat(cluster.node(0).rollout(id).awaitEnd(PATIENCE).join().toString())
                .contains("aborted", "a setting rejects pool");
        Reachability.keep(pool); // its rejection ends with it
    }

    @Test
    @Execution(CONCURRENT)
    @Tag("system")
    void shouldPreviewAndChooseAReaderBeforeAListenerOnTheWholeNamespace() {
        cluster.nodes().forEach(node -> node.map("app").listen(Watch.key("pool"), event -> {}));
        try (Confab other =
                Confab.start(canary(cluster.addresses().get(0)).build()).awaitReady(PATIENCE)) {
            other.map("app").listen(Watch.namespace(), event -> {});
            awaitPeers(3);
            Rollout rollout = rollout("20").put("app", "unread", "1");

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(rollout.preview().plan())
                            .containsExactly(
                                    "to nodes: 4 now, of which 2 can have it before the promotion",
                                    "step 1: 1 of 3 nodes, observed for 5m",
                                    "step 2: 2 of 4 nodes, observed for 5m",
                                    "no check on node-0, node-1, node-2, so failing requests would go unnoticed there",
                                    "warning: no node is known to read app unread",
                                    "then it is promoted for everybody"));
            RolloutControl control = cluster.node(0).rollout(rollout.start().join());

            await().atMost(PATIENCE).until(() -> control.status().step() == 1);
            assertThat(control.status().nodes()).singleElement().asString().startsWith("node-");
        }
    }

    private void awaitPeers(int count) {
        await().atMost(PATIENCE)
                .until(() ->
                        cluster.nodes().stream().allMatch(node -> node.peers().size() == count));
    }

    @Test
    @Execution(CONCURRENT)
    void shouldCountOnlyTheNodesWithTheLayerIfNobodyIsKnownToRead() {
        try (Confab orders = Confab.start(canary(cluster.addresses().get(0))
                        .label("application", "orders")
                        .build())
                .awaitReady(PATIENCE)) {
            var layers = orders.layered("app", "orders");
            awaitPeers(3);

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(rollout("20").preview().plan())
                            .contains("step 1: 1 of 1 instance of orders, observed for 5m"));
            Reachability.keep(layers);
        }
    }

    private Rollout rollout(String pool) {
        return cluster.node(0).rollout().put("app", "pool", pool).steps(Step.nodes(1), Step.percent(100));
    }
}
