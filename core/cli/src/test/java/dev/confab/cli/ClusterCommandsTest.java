package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.cli.ShopCluster.Ended;
import dev.confab.fixtures.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What concerns the nodes, and what a command says if they do not answer. */
@Tag("slow")
final class ClusterCommandsTest {

    @RegisterExtension
    static final ShopCluster shop = ShopCluster.ofThree();

    @Test
    void shouldShowEachNodeAndItself() {
        // given
        shop.run("get");

        // when
        Ended ended = shop.run("status", "--wait", "20s");

        // then
        assertThat(ended.exitCode()).isZero();
        assertThat(ended.out())
                .containsPattern("revision \\d+, led by orders-\\d\n")
                .containsPattern("orders-1 +(leader|voter) +alive +\\d+ +0 ")
                .contains("orders-2", "orders-3")
                .doesNotContain("cli-");
        assertThat(shop.run("status", "--json").out()).contains("\"nodes\":[{\"node\":\"orders-1\",\"role\":\"");
    }

    @Test
    void shouldJoinAlthoughTheFirstSeedDoesNotResolve() {
        String seeds = "stopped.invalid:7600," + shop.node().status().address();

        assertThat(shop.run("get", "--seeds", seeds).exitCode()).isZero();
        assertThat(shop.run("get", "--seeds", "stopped.invalid:7600").err())
                .contains("a seed must be a host that can be reached from here, was stopped.invalid:7600 (");
    }

    @Test
    void shouldPrintChangesAsTheyCome() {
        // given
        CompletableFuture<Ended> watching =
                CompletableFuture.supplyAsync(() -> shop.run("watch", "watch/one", "--count", "1"));

        // when
        Awaitility.await().atMost(ShopCluster.PATIENCE).until(() -> {
            shop.map("watch/one").because("OPS-1").put("a", "1").join();
            return watching.isDone();
        });

        // then
        assertThat(watching.join().out()).matches("\\d+ \\S+Z alice a: (1 -> )?1 \\(OPS-1\\)\n");
    }

    @Test
    @Tag("system")
    void shouldLetAnotherVoterLead() {
        // given
        String leader = Awaitility.await()
                .until(shop.node()::leader, Optional::isPresent)
                .orElseThrow();
        String other = leader.equals("orders-1") ? "orders-2" : "orders-1";

        // when
        Ended ended = shop.run("transfer-leadership", other);

        // then
        assertThat(ended).isEqualTo(new Ended(0, "done\n", ""));
        Awaitility.await()
                .until(() -> shop.node().leader().filter(other::equals).isPresent());
        assertThat(shop.run("upgrade-rules").exitCode()).isZero();
        assertThat(shop.run("promote", "nobody").exitCode()).isNotZero();
    }

    @Test
    @Tag("system")
    void shouldSayThatNoClusterAnswers() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            // given
            String seed = "127.0.0.1:" + silent.getLocalPort();

            // when
            Ended ended = shop.run("get", "--seeds", seed, "--timeout", "300ms");

            // then
            assertThat(ended.exitCode()).isEqualTo(3);
            assertThat(ended.out()).isEmpty();
            assertThat(ended.err())
                    .startsWith("no cluster let this command in at " + seed)
                    .contains("if a stored value fails the voters' start, run confab node")
                    .hasLineCount(1);
        }
    }

    @Test
    void shouldNotAdviseToRecoverAClusterThatWasNeverFounded(@TempDir Path home) {
        List<String> seeds = FreePorts.addresses(2);
        try (Confab first = Confab.start(ConfabOptions.builder()
                .cluster("unfounded")
                .listen(seeds.get(0))
                .seeds(seeds)
                .dataDirectory(home)
                .build())) {
            String[] status = {"status", "--cluster=unfounded", "--seeds=" + String.join(",", seeds), "--timeout=3s"};

            Awaitility.await()
                    .atMost(ShopCluster.PATIENCE)
                    .untilAsserted(() -> assertThat(shop.run(status).err())
                            .contains("none of them is in a cluster yet", "waits for: seed " + seeds.get(1))
                            .doesNotContain("recover", "stored value"));
            assertThat(first.status().isReady()).isFalse();
        }
    }

    @Test
    @Tag("system")
    void shouldSayThatNobodyLeads() throws Exception {
        try (ShopCluster.Nodes nodes = ShopCluster.Nodes.start(3)) {
            // given
            nodes.all().get(0).map("a").put("b", "1").join();
            nodes.all().get(1).close();
            nodes.all().get(2).close();

            // when
            Ended put = ShopCluster.run("", false, nodes.environment(), "put", "a", "b", "2", "--timeout", "5s");
            Awaitility.await().until(() -> nodes.all().get(0).leader().isEmpty());
            Ended get = ShopCluster.run("", false, nodes.environment(), "get", "a", "b");
            Ended status = ShopCluster.run("", false, nodes.environment(), "status");
            Path config = Files.createDirectory(nodes.home().resolve("config"));
            Files.writeString(config.resolve("a.yml"), "b: 1");
            Ended plan = ShopCluster.run(
                    "", false, nodes.urlEnvironment(), "plan", config.toString(), "--check", "--timeout=1s");

            // then
            assertThat(plan.exitCode()).as(plan.err()).isEqualTo(3);
            assertThat(put.exitCode()).isEqualTo(3);
            assertThat(put.out()).isEmpty();
            assertThat(put.err()).hasLineCount(1);
            assertThat(get.out()).isEqualTo("1\n");
            assertThat(get.err()).startsWith("nobody leads").hasLineCount(1);
            assertThat(status.exitCode()).isEqualTo(3);
            assertThat(status.out()).contains("led by nobody").contains(nodes.addresses());
        }
    }
}
