package dev.confab;

import static dev.confab.testing.TestAuthority.VOTER;
import static dev.confab.testing.TestCluster.PATIENCE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import dev.confab.gossip.transport.ClusterSecret;
import dev.confab.gossip.transport.Tls;
import dev.confab.testing.Members;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;

/** Real nodes that were told which certificates may vote. */
@Tag("system")
final class VoterCertificatesTest {

    private static final String ORDERS = "spiffe://acme.example/orders";
    private static final String MUST_HAVE = "must have a voter's certificate, one of [" + VOTER + "], has " + ORDERS;

    @TempDir
    Path home;

    private TestCluster cluster;

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Execution(CONCURRENT)
    void shouldLetAFollowerJoinThroughAFollowerAndExplainATypo() {
        cluster = TestCluster.of(home, 1);
        start(0, protectedAs(VOTER)).awaitReady(PATIENCE);
        Confab first = cluster.join("first", ORDERS);

        Confab second = cluster.launch(
                "second",
                options -> options.tls(protectedAs(ORDERS)).seeds(first.status().address()));
        second.awaitReady(PATIENCE).map("orders").put("size", "20").join();
        Confab typo = cluster.launch(
                "typo", options -> options.tls(TestAuthority.tls(ORDERS).voters("confg.acme.example")));

        assertThat(second.status().certificate()).contains(ORDERS);
        awaitProblem(
                typo, "no connected node has a voter's certificate, one of [confg.acme.example]; they have [" + VOTER);
        assertThatThrownBy(() -> typo.awaitReady(Duration.ZERO)).hasMessageContaining("correct voters(...)");
        awaitProblem(cluster.node(0), "typo has [confg.acme.example]");
    }

    @Test
    @Execution(CONCURRENT)
    void shouldNeitherFoundNorRecoverNorRestoreWithoutAVotersCertificate() {
        cluster = TestCluster.of(home, 1);
        Confab lone = start(0, protectedAs(ORDERS));

        await().untilAsserted(() -> assertThatThrownBy(() -> lone.awaitReady(Duration.ZERO))
                .hasMessageContaining("to found a cluster, this node " + MUST_HAVE));
        cluster.stop(0);
        assertThatThrownBy(
                        () -> Confab.recover(cluster.options(0), Recovery.look().force()))
                .hasMessageContaining(MUST_HAVE);
        assertThatThrownBy(() -> Confab.restore(cluster.options(0), home.resolve("backup")))
                .hasMessageContaining(MUST_HAVE);
    }

    @Test
    @Execution(CONCURRENT)
    void shouldSwitchTheOptionOnWithoutAStop() {
        cluster = TestCluster.of(home, 6);
        for (int i = 0; i < 6; i++) {
            start(i, TestAuthority.tls(i < 3 ? ORDERS : VOTER));
        }
        cluster.nodes().forEach(node -> node.awaitReady(PATIENCE));
        Confab writer = cluster.launch("writer", options -> options.tls(TestAuthority.tls(ORDERS)));
        writer.awaitReady(PATIENCE);

        for (int i = 3; i < 6; i++) {
            String name = "node-" + i;
            retry(() -> writer.promote(name).join());
        }
        for (int i = 0; i < 3; i++) {
            String name = "node-" + i;
            // A demotion is refused after an election of that node, or if an attempt that timed out took effect.
            retry(() -> {
                writer.transferLeadership("node-3").join();
                if (cluster.node(3).status().voters().contains(name)) {
                    writer.demote(name).join();
                }
            });
        }
        // The former voters first: a voter that stops gives its vote to any node that has a disk and agrees.
        for (int i : List.of(0, 1, 2, 5, 4, 3)) {
            cluster.stop(i);
            writer.map("orders").put("down", "node-" + i).join();
            start(i, protectedAs(i < 3 ? ORDERS : VOTER)).sync().join();
        }

        await().atMost(PATIENCE).untilAsserted(() -> {
            Status leader = cluster.node(cluster.leader()).status();
            assertThat(leader.voters()).containsOnly("node-3", "node-4", "node-5");
            assertThat(leader.unprotected()).containsExactly("writer");
            assertThat(leader.peers())
                    .flatMap(peer -> peer.certificate().stream().toList())
                    .contains(VOTER, ORDERS);
            assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat(node.status().problem()).isEmpty());
        });
    }

    @Test
    @Execution(CONCURRENT)
    void shouldReportAndReplaceAVoterWithoutAVotersCertificate() {
        cluster = TestCluster.of(home, 4);
        start(0, TestAuthority.tls(VOTER));
        start(1, TestAuthority.tls(VOTER));
        start(2, TestAuthority.tls(ORDERS));
        Members.awaitFounded(cluster.nodes());

        for (int i = 0; i < 2; i++) {
            cluster.stop(i);
            start(i, protectedAs(VOTER));
        }
        awaitProblem(cluster.node(0), "this node hears only 2 of the 3 voters: node node-2");
        cluster.stop(2);
        awaitProblem(
                start(2, protectedAs(ORDERS)), "the cluster lacks this node's vote: to vote, this node " + MUST_HAVE);
        start(3, protectedAs(VOTER));

        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(cluster.node(0).status().voters()).containsOnly("node-0", "node-1", "node-3");
            assertThat(cluster.node(2).status().problem()).isEmpty();
            assertThatThrownBy(() -> cluster.node(0).promote("node-2").join()).hasMessageContaining(MUST_HAVE);
        });
    }

    @Test
    @Execution(CONCURRENT)
    void shouldVoteOnlyWhileARenewedCertificateIsAVoters() throws IOException {
        cluster = TestCluster.of(home, 1);
        install(VOTER);
        Tls tls = Tls.pem(home.resolve("pem"), home.resolve("key"), TestAuthority.authority());
        Confab node = start(0, tls.voters(VOTER)).awaitReady(PATIENCE);

        install(ORDERS);
        await().atMost(PATIENCE).until(() -> !node.status().isVoter());
        awaitProblem(node, MUST_HAVE);

        install(VOTER);
        retry(() -> node.map("orders").put("size", "1").join());
    }

    @Test
    @Execution(CONCURRENT)
    void shouldTakeNoInvitationWithoutAVotersCertificate() {
        cluster = TestCluster.of(home, 1);
        Confab leader = start(0, TestAuthority.tls(VOTER)).awaitReady(PATIENCE);
        cluster.launch("a", options -> options.tls(protectedAs(ORDERS)).dataDirectory(home.resolve("a")))
                .awaitReady(PATIENCE);

        await().atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThatThrownBy(() -> leader.promote("a").join()).hasMessageContaining(MUST_HAVE));
    }

    private void install(String certificate) throws IOException {
        Files.copy(TestAuthority.certificate(certificate), home.resolve("pem"), REPLACE_EXISTING);
        Files.copy(TestAuthority.key(certificate), home.resolve("key"), REPLACE_EXISTING);
    }

    /** The first three are the seeds. Probes go by datagrams, which prove nobody. */
    private Confab start(int number, Tls tls) {
        List<String> seeds = cluster.addresses().stream().limit(3).toList();
        return cluster.tuned(options -> options.tls(tls)
                        .seeds(seeds)
                        .secret(ClusterSecret.of(new byte[32]))
                        .voterPatience(Duration.ofSeconds(cluster.addresses().size() == 4 ? 1 : 600)))
                .start(number);
    }

    private static Tls protectedAs(String certificate) {
        return TestAuthority.tls(certificate).voters(VOTER);
    }

    private static void awaitProblem(Confab node, String part) {
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(node.status().problem().orElse("")).contains(part));
    }

    private static void retry(Runnable action) {
        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(action::run);
    }
}
