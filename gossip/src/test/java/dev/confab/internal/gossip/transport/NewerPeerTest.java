package dev.confab.internal.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.gossip.transport.ClusterSecret;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.transport.TransportException.Kind;
import dev.confab.internal.gossip.wire.SupportedRules;
import dev.confab.internal.gossip.wire.UnknownMessageException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a node of a later release says beyond what this one knows costs one line in the log, and no connection. */
@Timeout(30)
class NewerPeerTest {

    private static final Duration LONG = Duration.ofSeconds(20);
    private static final ClusterSecret SECRET =
            ClusterSecret.of("one secret of sixteen bytes or more".getBytes(StandardCharsets.UTF_8));
    private static final byte[] FRAME_OF_TYPE_99 = {0, 0, 0, 3, 99, 1, 2};

    private final LogCapture log = new LogCapture();
    private final AtomicInteger unknown = new AtomicInteger();
    private NettyTransport node;

    @BeforeEach
    void start() {
        node = start("node");
        node.onRequest("echo", (hello, payload) -> CompletableFuture.completedFuture(payload));
        node.onMessage("news", (hello, payload) -> {
            unknown.incrementAndGet();
            throw new UnknownMessageException("news of kind " + payload[0]);
        });
    }

    @AfterEach
    void stop() {
        node.close();
        log.close();
    }

    @Test
    void shouldSkipFramesOfATypeThatItDoesNotKnow() throws IOException {
        try (RawPeer newer = RawPeer.dial(node.advertised())) {
            newer.write(HelloCodec.write(new Hello(
                    "shop",
                    PeerId.of("newer"),
                    new Address("127.0.0.1", 1),
                    1,
                    PeerIdentity.NONE,
                    SupportedRules.FIRST)));
            assertThat(newer.read()).isInstanceOf(Frame.Greeting.class);
            newer.write(FRAME_OF_TYPE_99).write(FRAME_OF_TYPE_99).write(new Frame.Request(5, "echo", new byte[] {8}));
            assertThat(newer.read())
                    .isInstanceOfSatisfying(
                            Frame.Reply.class,
                            reply -> assertThat(reply.payload()).containsExactly(8));
        }
        assertOneLine("skipped a message from newer: this release does not know frames of type 99");
    }

    @Test
    void shouldSkipFramesAndReadFailuresOfALaterReleaseOnAConnectionThatItDialled() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            Address address = new Address("127.0.0.1", socket.getLocalPort());
            CompletableFuture<byte[]> first = node.request(address, "x", new byte[1], LONG);
            try (RawPeer newer = new RawPeer(socket.accept())) {
                assertThat(newer.read()).isInstanceOf(Frame.Greeting.class);
                newer.write(HelloCodec.write(
                        new Hello("shop", PeerId.of("newer"), address, 1, PeerIdentity.NONE, SupportedRules.FIRST)));
                assertThat(newer.read()).isInstanceOf(Frame.Request.class);
                newer.write(FRAME_OF_TYPE_99);
                newer.write(new byte[] {0, 0, 0, 12, 6, 0, 0, 0, 0, 0, 0, 0, 1, 6, 'n', 'o'}); // a failure of kind 6
                assertThat(TransportContract.failure(first))
                        .hasMessageContaining("no")
                        .satisfies(e -> assertThat(e.kind()).isEqualTo(Kind.REMOTE));

                CompletableFuture<byte[]> second = node.request(address, "x", new byte[1], LONG);
                assertThat(newer.read()).isInstanceOf(Frame.Request.class);
                newer.write(new Frame.Reply(2, new byte[] {8}));
                assertThat(second).succeedsWithin(LONG).isEqualTo(new byte[] {8});
            }
        }
        assertOneLine("frames of type 99");
    }

    /** Proves that a later release beside this one neither fills the log nor looks like an attack. */
    @Test
    void shouldNameAnUnknownKindOfMessageOnceHoweverItComes() {
        try (NettyTransport newer = start("newer")) {
            for (int i = 0; i < 50; i++) {
                newer.send(node.advertised(), "news", new byte[] {9}).join();
            }
            await().until(() -> unknown.get() == 50);
            await().until(() -> {
                newer.sendDatagram(node.advertised(), "news", new byte[] {9});
                return unknown.get() > 52;
            });
            assertThat(TransportContract.ask(newer, node.advertised(), "after")).isEqualTo("after");
        }
        assertOneLine("skipped a message from newer: this release does not know news of kind 9; upgrade this node");
        assertThat(node.rejections()).isEmpty();
    }

    private void assertOneLine(String part) {
        log.awaitLine(part);
        assertThat(log.lines()).hasSize(1);
    }

    private static NettyTransport start(String name) {
        return NettyTransport.start(
                TransportOptions.builder("shop", PeerId.of(name)).secret(SECRET).build());
    }
}
