package dev.confab;

import static dev.confab.testing.TestAuthority.VOTER;
import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.gossip.transport.ClusterSecret;
import dev.confab.gossip.transport.Tls;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.broadcast.BroadcastCodec;
import dev.confab.internal.gossip.broadcast.BroadcastMessage;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Pull;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Push;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Range;
import dev.confab.internal.gossip.broadcast.BroadcastMessage.Signed;
import dev.confab.internal.gossip.broadcast.BroadcastTree;
import dev.confab.internal.gossip.broadcast.Entry;
import dev.confab.internal.gossip.transport.NettyTransport;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.gossip.transport.TransportOptions;
import dev.confab.internal.gossip.transport.tls.VoterSignatures;
import dev.confab.internal.state.Cause;
import dev.confab.internal.state.Change;
import dev.confab.internal.state.Commit;
import dev.confab.internal.state.Rules;
import dev.confab.internal.state.State;
import dev.confab.internal.state.codec.Canonical;
import dev.confab.internal.state.codec.CommitCodec;
import dev.confab.testing.LogCapture;
import dev.confab.testing.TestAuthority;
import dev.confab.testing.TestCluster;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes with TLS that believe only voters. */
@Tag("system")
final class SignedCommitsTest {

    private static final String SUBJECT = "gossip.broadcast";
    private static final Tls FOLLOWER = TestAuthority.tls("orders.acme.example").voters(VOTER);

    private final BlockingQueue<Range> answers = new LinkedBlockingQueue<>();

    @TempDir
    Path home;

    @Test
    void shouldApplyACommitThatAFollowerInventedOnlyWithoutTheOption() throws Exception {
        try (TestCluster cluster = TestCluster.of(home, 1).believingOnlyVoters().startAll();
                Transport liar = NettyTransport.start(TransportOptions.builder("test", PeerId.of("liar"))
                        .supportedRules(Rules.NEWEST)
                        .tls(FOLLOWER)
                        .build());
                LogCapture log = new LogCapture()) {
            Confab voter = cluster.node(0);
            Confab follower = cluster.join("follower", "billing.acme.example");
            Confab trusting = cluster.launch("trusting", options -> options.tls(TestAuthority.tls("old.acme.example")))
                    .awaitReady(PATIENCE);
            Head agreed = cluster.awaitEqualHeads();
            liar.onMessage(SUBJECT, (from, bytes) -> {
                if (BroadcastCodec.decode(bytes) instanceof Range range) {
                    answers.add(range);
                }
            });
            Push invented = inventAfter(pull(liar, voter, Head.EMPTY).entries());
            byte[] ownSignature = new VoterSignatures(
                            "test", Set.of(), liar.certificates().orElseThrow()::current, Instant::now)
                    .sign(invented.lastHead());

            for (Confab victim : List.of(voter, follower)) {
                send(liar, victim, invented);
                send(liar, victim, new Signed(invented, ownSignature));
                String refusal = "[" + victim.status().node() + "] refused the signature on commits from liar";
                await().atMost(PATIENCE).until(() -> log.lines().stream().anyMatch(line -> line.contains(refusal)));

                assertThat(pull(liar, victim, invented.lastHead()).head()).isEqualTo(agreed);
            }
            send(liar, trusting, invented);
            assertThat(pull(liar, trusting, invented.lastHead()).head()).isEqualTo(invented.lastHead());
        }
    }

    @Test
    void shouldCatchUpFromFollowersBySignaturesWhileNoVoterLives() {
        ClusterSecret secret = ClusterSecret.of(new byte[32]); // probes in datagrams spare most handshakes
        try (TestCluster cluster = TestCluster.of(home, 1)
                .tuned(options ->
                        options.tls(TestAuthority.tls(VOTER).voters(VOTER)).secret(secret))
                .startAll()) {
            List<Confab> followers = IntStream.rangeClosed(0, BroadcastTree.DIRECT_MAX)
                    .mapToObj(i -> cluster.join("follower-" + i, "orders.acme.example"))
                    .toList();
            ConfabOptions.Builder late = ConfabOptions.builder()
                    .cluster("test")
                    .node("late")
                    .tls(FOLLOWER)
                    .secret(secret)
                    .dataDirectory(home.resolve("late"))
                    .seeds(List.of(followers.get(0).status().address()));
            try (Confab first = Confab.start(late.build())) {
                first.awaitReady(PATIENCE);
            }

            for (int i = 0; i < 3; i++) {
                cluster.node(0).map("orders").put("pool.size", "2" + i).join();
                cluster.awaitEqualHeads();
            }
            cluster.stop(0);

            try (Confab again = Confab.start(late.build())) {
                await().atMost(PATIENCE)
                        .until(() -> again.head().equals(followers.get(0).head()));
                assertThat(again.map("orders").get("pool.size")).contains("22");
            }
        }
    }

    private static Push inventAfter(List<Entry> log) {
        State state = State.EMPTY;
        for (Entry entry : log) {
            state = state.apply(CommitCodec.decode(entry.bytes()));
        }
        List<Change> changes = List.of(new Change("orders", "pool.size", 1, "666"));
        Commit commit =
                Canonical.commit(state, state.head().epoch(), Instant.now(), new Cause("a", "b", ""), changes, null);
        return Push.toNobodyElse(List.of(new Entry(commit.head(), CommitCodec.encode(commit))));
    }

    /** The answer comes after the node has handled all that was sent before. */
    private Range pull(Transport from, Confab node, Head have) throws InterruptedException {
        send(from, node, new Pull(1, have, Integer.MAX_VALUE));
        return answers.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    private static void send(Transport from, Confab to, BroadcastMessage message) {
        from.send(Address.parse(to.status().address()), SUBJECT, BroadcastCodec.encode(message))
                .join();
    }
}
