package dev.confab.internal.gossip.transport;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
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
    void shouldRepeatAFirstHandshakeThatTimedOutOnlyForTheNextMessage() throws Exception {
        Transport dialler = startImpatient();
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Address address = new Address("127.0.0.1", silent.getLocalPort());
            assertThat(dialler.send(address, "echo", PAYLOAD))
                    .failsWithin(30, SECONDS)
                    .withThrowableThat()
                    .isInstanceOf(ExecutionException.class);
            assertThat(dialler.state(address)).isEqualTo(ConnectionState.DISCONNECTED);
            silent.accept().close();

            var unused = dialler.send(address, "echo", PAYLOAD);

            silent.setSoTimeout(30_000);
            silent.accept().close();
        }
    }

    /** Whoever asks a frozen node again, such as a check before a founding, must not wait for each handshake. */
    @Test
    void shouldKeepDiallingAnAddressThatWasSentARequest() throws Exception {
        Transport dialler = startImpatient();
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Address address = new Address("127.0.0.1", silent.getLocalPort());

            var unused = dialler.request(address, "echo", PAYLOAD, Duration.ofSeconds(30));

            await().until(() -> dialler.state(address) == ConnectionState.RECONNECTING);
        }
    }

    private Transport startImpatient() {
        TransportOptions.Builder options = TransportOptions.builder("shop", PeerId.of("dialler"));
        Transport dialler = NettyTransport.start(TestTimeouts.withHandshakeTimeout(options, Duration.ofMillis(300))
                .build());
        started.add(dialler);
        return dialler;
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
