package dev.confab.internal.gossip.transport;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class IdleConnectionTest {

    private static final byte[] PAYLOAD = {1};
    private static final Duration LONG = Duration.ofSeconds(30);

    private final List<Transport> started = new ArrayList<>();
    private final Transport node = start("node");
    private final Transport peer = start("peer");

    @AfterEach
    void closeAll() {
        started.forEach(Transport::close);
    }

    @Test
    void shouldCloseWhatNothingHasUsedSinceTheLastCallAndDialAgain() throws Exception {
        List<ConnectionState> statesAtPeer = new CopyOnWriteArrayList<>();
        ask(node, peer, "echo");
        ask(peer, node, "echo");
        peer.onStateChange(event -> statesAtPeer.add(event.state()));

        closeIdle(1);
        assertThat(isOpen(peer)).isTrue();
        closeIdle(1);

        assertThat(node.state(peer.advertised())).isEqualTo(ConnectionState.DISCONNECTED);
        await().until(() -> !peer.failures().orElseThrow().hasInbound(node.advertised()));
        ask(node, peer, "echo");
        assertThat(statesAtPeer).isEmpty();
    }

    @Test
    void shouldKeepConnectionsOfRaftToTheLastVoterAndToNamedAddresses() throws Exception {
        Transport formerLeader = start("former");
        Transport leader = start("leader");
        Transport named = start("named");
        ask(node, peer, "raft");
        ask(node, formerLeader, "write");
        ask(node, leader, "write");
        ask(node, named, "echo");

        node.closeIdle(Set.of(named.advertised()));
        node.closeIdle(Set.of(named.advertised()));
        awaitTransportThread();

        assertThat(started).filteredOn(this::isOpen).containsExactly(node, peer, leader, named);
    }

    @Test
    void shouldKeepOneWhoseReplyIsOutstanding() throws Exception {
        CompletableFuture<byte[]> reply = new CompletableFuture<>();
        peer.onRequest("slow", (from, payload) -> reply);
        CompletableFuture<byte[]> asked = node.request(peer.advertised(), "slow", PAYLOAD, LONG);

        closeIdle(5);
        reply.complete(PAYLOAD);

        assertThat(asked.get(30, SECONDS)).isEqualTo(PAYLOAD);
    }

    @Test
    void shouldStopDiallingANodeThatIsGone() throws Exception {
        ask(node, peer, "echo");
        peer.close();
        await().until(() -> node.state(peer.advertised()) == ConnectionState.RECONNECTING);
        List<String> reasons = new CopyOnWriteArrayList<>();
        node.onStateChange(event -> reasons.add(event.reason()));

        closeIdle(2);

        assertThat(reasons)
                .as("the status shows why a seed is silent")
                .singleElement()
                .asString()
                .doesNotContain("idle");
        assertThat(node.state(peer.advertised())).isEqualTo(ConnectionState.DISCONNECTED);
    }

    @Test
    void shouldPauseAfterAHandshakeWithAStrangerTimedOut() throws Exception {
        Duration timeout = Duration.ofMillis(300);
        Transport dialler = NettyTransport.start(
                TestTimeouts.withHandshakeTimeout(TransportOptions.builder("shop", PeerId.of("dialler")), timeout)
                        .build());
        started.add(dialler);
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            silent.setSoTimeout(30_000);
            long begin = System.nanoTime();
            var unused = dialler.send(new Address("127.0.0.1", silent.getLocalPort()), "echo", PAYLOAD);

            try (Socket first = silent.accept()) {
                first.getInputStream().readAllBytes();
                silent.accept().close();
            }

            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(timeout.multipliedBy(5));
        }
    }

    /** Each message races with the call that would close its connection. */
    @Test
    void shouldLoseNoMessageThatIsSentWhileItsConnectionIsClosed() throws Exception {
        AtomicInteger received = new AtomicInteger();
        peer.onMessage("count", (from, payload) -> received.incrementAndGet());

        for (int i = 0; i < 300; i++) {
            node.closeIdle(Set.of());
            node.send(peer.advertised(), "count", PAYLOAD).get(30, SECONDS);
            closeIdle(1);
        }

        await().until(() -> received.get() == 300);
    }

    private void closeIdle(int times) throws Exception {
        for (int i = 0; i < times; i++) {
            node.closeIdle(Set.of());
        }
        awaitTransportThread();
    }

    private void awaitTransportThread() throws Exception {
        ask(node, node, "echo");
    }

    private boolean isOpen(Transport to) {
        return node.state(to.advertised()) == ConnectionState.CONNECTED;
    }

    private static void ask(Transport from, Transport to, String subject) throws Exception {
        assertThat(from.request(to.advertised(), subject, PAYLOAD, LONG).get(30, SECONDS))
                .isEqualTo(PAYLOAD);
    }

    private Transport start(String name) {
        Transport transport = NettyTransport.start(TransportOptions.builder("shop", PeerId.of(name))
                .subjectRules(subject -> subject.equals("write") ? SubjectRule.TO_VOTERS : SubjectRule.AMONG_MEMBERS)
                .traffic(subject -> subject.equals("raft") ? Traffic.CONSENSUS : Traffic.ORDINARY)
                .build());
        for (String subject : List.of("echo", "raft", "write")) {
            transport.onRequest(subject, (from, payload) -> CompletableFuture.completedFuture(payload));
        }
        started.add(transport);
        return transport;
    }
}
