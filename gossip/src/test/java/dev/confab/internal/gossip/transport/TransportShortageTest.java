package dev.confab.internal.gossip.transport;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.gossip.transport.ClusterSecret;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.supervision.Supervisor;
import io.netty.channel.nio.NioEventLoop;
import io.netty.channel.nio.NioTask;
import io.netty.util.internal.ThreadExecutorMap;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings("deprecation") // the event loop of Netty 4.1
@Tag("slow")
final class TransportShortageTest {

    private static final byte[] PAYLOAD = {1};

    private final AtomicLong nanos = new AtomicLong();
    private final Supervisor supervisor = new Supervisor("node", nanos::get);
    private final AtomicInteger callsUntilError = new AtomicInteger();
    private final Transport peer = start(options("peer"));
    private final Transport node = start(options("node").supervisor(supervisor).peerIdentity(this::identity));

    @AfterEach
    void close() {
        node.close();
        peer.close();
    }

    @Test
    void shouldKeepItsPortsAfterAnErrorInTheEventLoop() throws Exception {
        try (DatagramChannel writable = DatagramChannel.open()) {
            loopOfNode().register(writable.configureBlocking(false), SelectionKey.OP_WRITE, new ThrowOnce());

            await().untilAsserted(() -> assertThat(problem()).contains("ran out of heap"));
        }

        awaitEcho(peer, node);
        awaitEcho(node, peer);
        awaitDatagram();
        assertThat(supervisor.loss()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void shouldConnectByItselfWhicheverStepOfADialFails(int step) {
        callsUntilError.set(step);

        CompletableFuture<byte[]> first = ask(node, peer, "echo");

        await().until(() -> first.isDone() && node.state(peer.advertised()) == ConnectionState.CONNECTED);
        assertThat(callsUntilError.get()).isNotPositive();
        awaitEcho(node, peer);
    }

    @Test
    void shouldNotHoldAShortageInAHandshakeAgainstThePeer() {
        callsUntilError.set(1);

        awaitEcho(peer, node);

        assertThat(problem()).contains("ran out of heap");
        assertThat(node.rejections().values()).allMatch(count -> count == 0);
    }

    @Test
    void shouldReportAShortageOnAnOpenConnection() {
        awaitEcho(peer, node);
        try (LogCapture log = new LogCapture()) {
            callsUntilError.set(1);

            peer.greetAgain();

            await().untilAsserted(() -> assertThat(problem()).contains("ran out of heap"));
            awaitEcho(peer, node);
            assertThat(log.lines()).noneMatch(line -> line.contains("releases"));
        }
    }

    @Test
    void shouldReceiveDatagramsAfterAnErrorInOne() {
        callsUntilError.set(1);

        awaitDatagram();

        assertThat(problem()).contains("ran out of heap");
    }

    @Test
    void shouldLeaveTheOutcomeOpenIfAHandlerRunsOutOfHeap() {
        node.onRequest("large", (from, payload) -> CompletableFuture.failedFuture(noHeap()));

        await().untilAsserted(() -> assertThatThrownBy(ask(peer, node, "large")::join)
                .cause()
                .hasMessageContaining("ran out of heap")
                .hasFieldOrPropertyWithValue("kind", TransportException.Kind.UNANSWERED));
    }

    @Test
    void shouldReportAStallUntilItEnds() throws Exception {
        CompletableFuture<Void> release = new CompletableFuture<>();
        CompletableFuture<Void> blocked = new CompletableFuture<>();
        loopOfNode().execute(() -> {
            blocked.complete(null);
            release.join();
        });
        blocked.get(30, SECONDS);

        nanos.addAndGet(Supervisor.STALL.toNanos() + 1);
        String problem = problem();
        long delayNanos = node.delayNanos();
        release.complete(null);

        assertThat(problem).contains("the network thread has been stalled");
        assertThat(delayNanos).isGreaterThan(Supervisor.STALL.toNanos() / 2);
        await().until(() -> supervisor.isWell() && node.delayNanos() == 0);
    }

    private String problem() {
        return supervisor.problem().orElse("");
    }

    /** The transport asks for it in each step of a handshake, and for each datagram. */
    private PeerIdentity identity() {
        if (callsUntilError.decrementAndGet() == 0) {
            throw noHeap();
        }
        return PeerIdentity.NONE;
    }

    private NioEventLoop loopOfNode() throws Exception {
        CompletableFuture<NioEventLoop> loop = new CompletableFuture<>();
        node.onMessage("loop", (from, payload) -> loop.complete((NioEventLoop) ThreadExecutorMap.currentExecutor()));
        node.send(node.advertised(), "loop", PAYLOAD).join();
        return loop.get(30, SECONDS);
    }

    private void awaitDatagram() {
        CompletableFuture<byte[]> received = new CompletableFuture<>();
        node.onMessage("probe", (from, payload) -> received.complete(payload));
        await().until(() -> peer.sendDatagram(node.advertised(), "probe", PAYLOAD) && received.isDone());
    }

    private static void awaitEcho(Transport from, Transport to) {
        await().ignoreExceptions().until(() -> ask(from, to, "echo").get(30, SECONDS)[0] == PAYLOAD[0]);
    }

    private static CompletableFuture<byte[]> ask(Transport from, Transport to, String subject) {
        return from.request(to.advertised(), subject, PAYLOAD, Duration.ofSeconds(5));
    }

    private static TransportOptions.Builder options(String name) {
        return TestTimeouts.withSilenceMax(
                TransportOptions.builder("shop", PeerId.of(name))
                        .secret(ClusterSecret.of(
                                "the secret of all nodes in this test".getBytes(StandardCharsets.UTF_8))),
                Duration.ofMillis(400));
    }

    private static Transport start(TransportOptions.Builder options) {
        Transport transport = NettyTransport.start(options.build());
        transport.onRequest("echo", (from, payload) -> CompletableFuture.completedFuture(payload));
        return transport;
    }

    private static OutOfMemoryError noHeap() {
        return new OutOfMemoryError("Java heap space");
    }

    /** Netty catches no {@code Error} here. */
    private static final class ThrowOnce implements NioTask<DatagramChannel> {

        @Override
        public void channelReady(DatagramChannel channel, SelectionKey key) {
            key.cancel();
            throw noHeap();
        }

        @Override
        public void channelUnregistered(DatagramChannel channel, Throwable cause) {}
    }
}
