package dev.confab.internal.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.confab.gossip.transport.ClusterSecret;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.transport.tls.KeyMaterial;
import dev.confab.internal.gossip.transport.tls.NodeCertificates;
import dev.confab.internal.gossip.transport.tls.OpenSsl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Both ends of a connection name the cause of its failure. A side is written as its certificate, key and authority. */
@Tag("slow")
final class HandshakeFailureTest {

    private static final Duration LONG = Duration.ofSeconds(20);

    @TempDir
    static Path folder;

    private static OpenSsl openssl;

    @BeforeAll
    static void makeCertificates() {
        openssl = new OpenSsl(folder)
                .authority("ca", "ca", -9, 100)
                .authority("other", "other", -9, 100)
                .node("good", "ca", -1, 100)
                .node("expired", "ca", -9, -1)
                .node("early", "ca", 1, 100)
                .node("foreign", "other", -1, 100);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            expired expired ca | good good ca       | this node's certificate: CN=expired expired | its certificate CN=expired expired
            early early ca     | good good ca       | CN=early is not valid before     | CN=early is not valid before
            foreign foreign ca | good good ca       | CN=foreign is signed by CN=other | signed by CN=other, but this node trusts CN=ca
            good early ca      | good good ca       | does not match the private key   | does not match its private key
            good good ca       | expired expired ca | its certificate CN=expired expired | this node's certificate: CN=expired expired
            good good ca       | early early ca     | CN=early is not valid before     | CN=early is not valid before
            good good other    | good good ca       | but this node trusts CN=other    | refused this node's certificate: CN=good
            good good ca       | good early ca      | does not match its private key   | does not match the private key
            none               | good good ca       | configure TLS on both sides      | it does not speak TLS
            good good ca       | none               | it does not speak TLS            | it speaks TLS and this node does not
            """)
    void shouldNameTheCauseOnBothEnds(String dialler, String listener, String diallerSays, String listenerSays) {
        try (LogCapture log = new LogCapture();
                Transport a = start("a", dialler);
                Transport b = start("b", listener)) {
            assertThat(send(a, b)).failsWithin(LONG);

            await().untilAsserted(() -> assertThat(a.failures().orElseThrow().ofThisNode())
                    .singleElement()
                    .asString()
                    .contains(b.advertised().toString(), diallerSays));
            await().untilAsserted(() -> assertThat(log.lines())
                    .anySatisfy(line -> assertThat(line).contains("[b] rejected a connection", listenerSays)));
        }
    }

    @Test
    void shouldNoteTheAddressOfANodeOfAnotherCluster() {
        try (Transport a = start("a", "none");
                Transport b = NettyTransport.start(
                        TransportOptions.builder("bank", PeerId.of("b")).build())) {
            assertThat(send(a, b)).failsWithin(LONG);

            assertThat(a.failures().orElseThrow().takeRejecting()).containsExactly(b.advertised());
        }
    }

    /** Proves too that a peer of the removed authority cannot resume its TLS session. */
    @Test
    void shouldUseANewAuthorityForNewConnectionsAndKeepOpenOnes() {
        openssl.write("both.pem", openssl.read("ca.pem", "other.pem"));
        openssl.write("bundle.pem", openssl.read("both.pem"));
        try (Transport a = start("a", "foreign foreign both");
                Transport b = start("b", "good good bundle")) {
            b.onRequest("echo", (from, payload) -> CompletableFuture.completedFuture(payload));
            assertThat(a.request(b.advertised(), "echo", new byte[0], LONG)).succeedsWithin(LONG);
            NodeCertificates certificates = b.certificates().orElseThrow();
            KeyMaterial before = certificates.current();

            openssl.write("bundle.pem", openssl.read("ca.pem"));
            await().until(() -> !certificates.current().equals(before));

            assertThat(a.request(b.advertised(), "echo", new byte[0], LONG)).succeedsWithin(LONG);
            a.disconnect(b.advertised());
            await().until(() -> a.state(b.advertised()) == ConnectionState.DISCONNECTED);
            assertThat(send(a, b)).failsWithin(LONG);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "localhost"})
    void shouldNameAPeerWithAnotherSecret(String advertisedHost) {
        try (Transport a = startWithSecret("a", advertisedHost);
                Transport b = startWithSecret("b", "127.0.0.1")) {
            assertThat(send(a, b)).succeedsWithin(LONG);

            await().untilAsserted(() -> {
                assertThat(a.sendDatagram(b.advertised(), "x", new byte[0])).isTrue();
                assertThat(b.failures().orElseThrow().ofPeers())
                        .singleElement()
                        .asString()
                        .contains("127.0.0.1:" + a.advertised().port(), "cluster secret");
            });
        }
    }

    @Test
    void shouldCutWhatAStrangerPutsIntoItsHandshake() throws Exception {
        try (LogCapture log = new LogCapture();
                Transport b = start("b", "good good ca")) {
            probeWithTls(b, "_".repeat(5_000));

            await().untilAsserted(() -> assertThat(log.lines())
                    .filteredOn(line -> line.contains("[b] rejected a connection"))
                    .singleElement()
                    .asString()
                    .hasSizeLessThan(2_000));
        }
    }

    /** The probes begin before the node with the expired certificate does, so they have failed for longer when that one is reported. */
    @Test
    @Tag("system")
    void shouldReportANodeThatKeepsFailingButNoHealthCheck() throws Exception {
        try (Transport secure = start("secure", "good good ca");
                Transport plain = start("plain", "none");
                Transport a = start("a", "expired expired ca");
                Transport b = start("b", "good good ca")) {
            probe(secure, plain);
            assertThat(send(a, b)).failsWithin(LONG);

            await().atMost(Duration.ofMinutes(1))
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> {
                        boolean isReported = !peerProblems(b).isEmpty();
                        probe(secure, plain);
                        return isReported;
                    });

            assertThat(peerProblems(b)).singleElement().asString().contains("CN=expired expired");
            assertThat(peerProblems(secure)).isEmpty();
            assertThat(peerProblems(plain)).isEmpty();
        }
    }

    private static List<String> peerProblems(Transport transport) {
        return transport.failures().orElseThrow().ofPeers();
    }

    private static void probe(Transport... targets) throws IOException, GeneralSecurityException {
        for (Transport target : targets) {
            connect(target).close();
            try (Socket http = connect(target)) {
                http.getOutputStream().write("GET /health HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            }
            probeWithTls(target, "localhost");
        }
    }

    /** Has no certificate, and does not trust the node's. */
    private static void probeWithTls(Transport target, String serverName) throws IOException, GeneralSecurityException {
        try (SSLSocket socket =
                (SSLSocket) SSLContext.getDefault().getSocketFactory().createSocket(connect(target), null, 0, true)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setServerNames(List.of(new SNIServerName(0, serverName.getBytes(StandardCharsets.US_ASCII)) {}));
            socket.setSSLParameters(parameters);
            assertThatIOException().isThrownBy(socket::startHandshake);
        }
    }

    private static Socket connect(Transport target) throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), target.advertised().port());
    }

    private static CompletableFuture<Void> send(Transport from, Transport to) {
        return from.send(to.advertised(), "x", new byte[0]);
    }

    private static Transport startWithSecret(String node, String advertisedHost) {
        ClusterSecret secret = ClusterSecret.fromFile(openssl.write("secret", node.repeat(32)));
        return NettyTransport.start(TransportOptions.builder("shop", PeerId.of(node))
                .advertise(new Address(advertisedHost, 0))
                .secret(secret)
                .build());
    }

    private static Transport start(String node, String side) {
        TransportOptions.Builder options = TransportOptions.builder("shop", PeerId.of(node));
        String[] files = side.split(" ", -1);
        if (files.length > 1) {
            options.tls(openssl.tls(files[0], files[1], files[2]));
        }
        return NettyTransport.start(options.build());
    }
}
