package dev.confab;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.fixtures.FreePorts;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.transport.NettyTransport;
import dev.confab.internal.gossip.transport.PeerIdentity;
import dev.confab.internal.gossip.transport.TransportOptions;
import dev.confab.internal.gossip.wire.SupportedRules;
import dev.confab.internal.node.NodeAccess;
import dev.confab.runtime.UntrustedCopies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes beside a transport that says the hello of release 0.4.0. */
@Tag("slow")
final class RefusedReleaseTest {

    private static final String THE_WAY =
            "upgrade in steps as docs/reference/earlier-releases.md says, or stop all nodes and start the new release on their data";

    private static final PeerIdentity MEMBER = new PeerIdentity(1, new UUID(1, 1));

    @TempDir
    private Path home;

    private final List<AutoCloseable> running = new ArrayList<>();
    private final List<Address> service = new CopyOnWriteArrayList<>();
    private final String address = FreePorts.address();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : running) {
            each.close();
        }
    }

    @Test
    void shouldNameTheWayOnBothSidesAndKeepWorking() {
        Confab node = start(options("new").seeds(address)).awaitReady(PATIENCE);

        Throwable refusal = dial(older(PeerIdentity.NONE));

        assertThat(refusal).hasMessageContaining(THE_WAY);
        assertThat(node.status().problem().orElse("")).contains("node old at", THE_WAY);
        assertThat(node.status().peers()).isEmpty();
        assertThat(node.map("app").put("key", "value")).succeedsWithin(PATIENCE);
    }

    @Test
    void shouldNotFoundBesideARefusedSeed() {
        NettyTransport old = older(PeerIdentity.NONE);

        Confab node = start(options("new").seeds(address, old.advertised().toString()));

        assertWaits(node, "seed " + old.advertised(), THE_WAY);
    }

    @Test
    void shouldNotFoundWhileTheDiscoveryListsARefusedNode() {
        NettyTransport old = older(PeerIdentity.NONE);
        service.addAll(List.of(old.advertised(), Address.parse(address)));

        Confab node = start(pod("new"));

        assertWaits(node, "no cluster is founded while a discovered node is silent", THE_WAY);
        service.remove(old.advertised());
        old.close();
        node.awaitReady(PATIENCE);
    }

    @Test
    void shouldNotFoundBesideAnUnlistedMemberThatItHasRefused() {
        Confab node = start(pod("new"));
        NettyTransport old = older(MEMBER);
        dial(old);

        service.add(Address.parse(address));

        assertWaitsWhileDialledBy(old, node, "no refused node may belong to one", THE_WAY);
    }

    @Test
    void shouldNotContinueAClosedClusterWhileTheDiscoveryListsARefusedNode() throws IOException {
        Path backups = Files.createDirectory(home.resolve("backups"));
        service.add(Address.parse(address));
        try (Confab first = Confab.start(pod("first").backups(backups).build())) {
            first.awaitReady(PATIENCE).map("app").put("key", "value").join();
        }
        NettyTransport old = older(PeerIdentity.NONE);
        service.add(old.advertised());

        Confab next = start(pod("next").backups(backups));

        assertWaits(next, old.advertised() + " does not answer", THE_WAY);
        service.remove(old.advertised());
        assertThat(next.awaitReady(PATIENCE).map("app").get("key")).contains("value");
    }

    @Test
    void shouldNotChooseACopyToRecoverBesideARefusedMember() {
        ConfabOptions.Builder options = options("new").seeds(address);
        UUID cluster;
        try (Confab first = Confab.start(options.build())) {
            first.awaitReady(PATIENCE).map("app").put("key", "value").join();
            cluster = NodeAccess.CONFAB
                    .get()
                    .node(first)
                    .replica()
                    .state()
                    .settings()
                    .clusterId();
        }
        ConfabOptions besideOld = options("new")
                .seeds(address, older(new PeerIdentity(1, cluster)).advertised().toString())
                .build();

        assertThatThrownBy(() -> Confab.findNewestCopy(besideOld, UntrustedCopies.refuse()))
                .hasMessageContainingAll("the cluster may be alive", THE_WAY);
    }

    private static void assertWaits(Confab node, String... reasons) {
        await().atMost(PATIENCE).untilAsserted(() -> assertNotReady(node, reasons));
    }

    private void assertWaitsWhileDialledBy(NettyTransport old, Confab node, String... reasons) {
        await().atMost(PATIENCE).untilAsserted(() -> {
            dial(old);
            assertNotReady(node, reasons);
        });
    }

    private static void assertNotReady(Confab node, String... reasons) {
        assertThatThrownBy(() -> node.awaitReady(Duration.ZERO)).hasMessageContainingAll(reasons);
    }

    /** Returns why the request failed. */
    private Throwable dial(NettyTransport old) {
        return old.request(Address.parse(address), "node.head", new byte[0], PATIENCE)
                .handle((answer, failure) -> failure)
                .join();
    }

    private NettyTransport older(PeerIdentity identity) {
        NettyTransport old = NettyTransport.start(TransportOptions.builder("shop", PeerId.of("old"))
                .supportedRules(new SupportedRules(5, "0.4.0"))
                .peerIdentity(() -> identity)
                .build());
        running.add(old);
        return old;
    }

    private ConfabOptions.Builder pod(String name) {
        return options(name).discovery(() -> service).founders(1).backups("none");
    }

    private ConfabOptions.Builder options(String name) {
        return ConfabOptions.builder()
                .cluster("shop")
                .node(name)
                .listen(address)
                .dataDirectory(home.resolve(name))
                .liveStartWithin(Duration.ZERO)
                .writeDeadline(PATIENCE);
    }

    private Confab start(ConfabOptions.Builder options) {
        Confab node = Confab.start(options.build());
        running.add(node);
        return node;
    }
}
