package dev.confab.internal.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.gossip.transport.Tls;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.transport.HandshakeQueue.Priority;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with TLS whose handshakes cannot keep up. */
@Tag("slow")
final class BusyHandshakesTest {

    private static final byte[] PAYLOAD = {1};
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Duration SHORT = Duration.ofMillis(400);

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final Tls tls;

    BusyHandshakesTest(@TempDir Path folder) {
        tls = new TestCertificates(folder).sign("node");
    }

    @AfterEach
    void closeAll() throws Exception {
        released.complete(null);
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    @Test
    void shouldServeOpenConnectionsWhileHandshakesWait() {
        Transport voter = start("voter", LONG);
        Transport known = start("known", LONG);
        assertThat(ask(known, voter, "echo")).succeedsWithin(LONG);
        holdHandshakes(voter);

        CompletableFuture<byte[]> ofNewcomer = ask(start("new", LONG), voter, "echo");

        await().atMost(LONG).until(() -> queue(voter).backlogNanos() > 0 && voter.delayNanos() > 0);
        assertThat(ask(known, voter, "echo")).succeedsWithin(LONG);
        assertThat(ofNewcomer).isNotDone();
        released.complete(null);
        assertThat(ofNewcomer).succeedsWithin(LONG);
    }

    @Test
    void shouldDropTheHandshakeOfAPeerThatHasGivenUp() throws IOException {
        Transport voter = start("voter", Duration.ofMinutes(5));
        holdHandshakes(voter);
        RawPeer peer = beginHandshake(voter);
        await().atMost(LONG).until(() -> queue(voter).backlogNanos() > 0);

        peer.close();

        await().atMost(LONG).until(() -> queue(voter).backlogNanos() == 0);
    }

    @Test
    void shouldCloseAWaitingConnectionAtItsDeadlineWithoutAWarningOfNetty() throws IOException {
        Transport voter = start("voter", SHORT);
        holdHandshakes(voter);
        try (LogCapture log = new LogCapture()) {
            assertThat(beginHandshake(voter).isHungUpOn()).isTrue();

            assertThat(log.lines()).noneMatch(line -> line.contains("force-closing"));
        }
    }

    @Test
    void shouldComputeNothingForADialThatTimesOutBeforeItsTurn() throws IOException {
        try (ServerSocket peer = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            peer.setSoTimeout((int) LONG.toMillis());
            Transport voter = start("voter", SHORT);
            holdHandshakes(voter);

            CompletableFuture<Void> sent = voter.send(new Address("127.0.0.1", peer.getLocalPort()), "echo", PAYLOAD);

            try (RawPeer dialled = new RawPeer(peer.accept())) {
                assertThat(dialled.isHungUpOn()).as("before any byte").isTrue();
            }
            assertThat(sent).failsWithin(LONG).withThrowableThat().withMessageContaining("no hello within");
        }
    }

    @Test
    void shouldLimitWhatAPeerSendsWhileItWaits() throws IOException {
        Transport voter = start("voter", LONG);
        holdHandshakes(voter);
        try (LogCapture log = new LogCapture()) {
            RawPeer peer = beginHandshake(voter).write(new byte[QueuedSslHandler.UNREAD_BYTES_MAX + 1]);

            assertThat(peer.isHungUpOn()).isTrue();
            log.awaitLine("it sent over 65536 bytes during the TLS handshake");
        }
    }

    @Test
    void shouldPreferTheConnectionsOfRaftInBothDirections() {
        Transport voter = start("voter", LONG);
        Transport other = start("other", LONG);
        RaftPeers peers = context(voter).raftPeers();
        assertThat(ask(voter, other, "echo")).succeedsWithin(LONG);
        assertThat(peers.priorityOfDialled(other.advertised())).isEqualTo(Priority.ORDINARY);
        assertThat(priorityOfAccepted(peers, "127.0.0.1")).isEqualTo(Priority.ORDINARY);

        assertThat(ask(voter, other, "raft")).succeedsWithin(LONG);

        assertThat(peers.priorityOfDialled(other.advertised())).isEqualTo(Priority.TO_VOTER);
        await().atMost(LONG).until(() -> priorityOfAccepted(peers, "127.0.0.1") == Priority.FROM_VOTER_HOST);
        assertThat(priorityOfAccepted(peers, "127.0.0.2")).isEqualTo(Priority.ORDINARY);
        voter.disconnect(other.advertised());
        assertThat(priorityOfAccepted(peers, "127.0.0.1")).isEqualTo(Priority.ORDINARY);
    }

    @Test
    void shouldPauseAfterRepeatedTimeouts() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            silent.setSoTimeout((int) LONG.toMillis());
            Transport follower = start("follower", SHORT);
            long startNanos = System.nanoTime();

            var unused = follower.request(new Address("127.0.0.1", silent.getLocalPort()), "echo", PAYLOAD, LONG);
            for (int attempt = 0; attempt < 5; attempt++) {
                opened.add(silent.accept());
            }

            // Four timeouts. The last three are followed by at least a quarter, a half and a half of one.
            assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
                    .isGreaterThan(SHORT.multipliedBy(21).dividedBy(4));
        }
    }

    @Test
    void shouldEndItsThreadWithTheTransport() {
        Transport voter = start("ending", LONG);
        assertThat(hasThread("confab-ending-handshakes")).isTrue();

        voter.close();

        await().atMost(LONG).until(() -> !hasThread("confab-ending-handshakes"));
    }

    private static boolean hasThread(String name) {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals(name));
    }

    private static Priority priorityOfAccepted(RaftPeers peers, String ip) {
        return peers.priorityOfAccepted(new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(ip, 1);
            }
        });
    }

    private RawPeer beginHandshake(Transport to) throws IOException {
        RawPeer peer = RawPeer.dial(to.advertised());
        opened.add(peer);
        return peer.write(clientHello(to));
    }

    private static byte[] clientHello(Transport to) throws SSLException {
        ByteBuffer hello = ByteBuffer.allocate(32 * 1024);
        context(to).keyMaterial().orElseThrow().clientEngine(to.advertised()).wrap(ByteBuffer.allocate(0), hello);
        return Arrays.copyOf(hello.array(), hello.position());
    }

    private void holdHandshakes(Transport transport) {
        CompletableFuture<Void> held = new CompletableFuture<>();
        queue(transport)
                .executor(new EmbeddedChannel(), () -> Priority.ORDINARY)
                .execute(() -> {
                    held.complete(null);
                    released.join();
                });
        assertThat(held).succeedsWithin(LONG);
    }

    private static HandshakeQueue queue(Transport transport) {
        return context(transport).handshakes().orElseThrow();
    }

    private static ConnectionContext context(Transport transport) {
        try {
            Field field = NettyTransport.class.getDeclaredField("connectionContext");
            field.setAccessible(true);
            return (ConnectionContext) field.get(transport);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    private static CompletableFuture<byte[]> ask(Transport from, Transport to, String subject) {
        return from.request(to.advertised(), subject, PAYLOAD, LONG);
    }

    private Transport start(String name, Duration handshakeTimeout) {
        TransportOptions.Builder options = TransportOptions.builder("shop", PeerId.of(name))
                .tls(tls)
                .traffic(subject -> subject.equals("raft") ? Traffic.CONSENSUS : Traffic.ORDINARY);
        TestTimeouts.withBackoff(options, Duration.ofMillis(1), Duration.ofMillis(2));
        Transport transport = NettyTransport.start(
                TestTimeouts.withHandshakeTimeout(options, handshakeTimeout).build());
        for (String subject : List.of("echo", "raft")) {
            transport.onRequest(subject, (from, payload) -> CompletableFuture.completedFuture(payload));
        }
        opened.add(transport);
        return transport;
    }
}
