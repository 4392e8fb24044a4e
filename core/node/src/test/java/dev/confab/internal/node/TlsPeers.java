package dev.confab.internal.node;

import static dev.confab.testing.TestAuthority.VOTER;

import dev.confab.gossip.transport.ClusterSecret;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.transport.NettyTransport;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.gossip.transport.TransportOptions;
import dev.confab.internal.state.Rules;
import dev.confab.testing.TestAuthority;
import java.util.ArrayList;
import java.util.List;

/** Bare TLS transports in the cluster of {@code TestCluster}, which say whatever a test wants. */
final class TlsPeers implements AutoCloseable {

    static final ClusterSecret SECRET = ClusterSecret.of(new byte[32]);

    private final List<Transport> started = new ArrayList<>();

    /** Of a member without a voter's certificate that follows no rules. */
    static TransportOptions.Builder member(String name) {
        return TransportOptions.builder("test", PeerId.of(name))
                .supportedRules(Rules.NEWEST)
                .tls(TestAuthority.tls("orders"))
                .secret(SECRET);
    }

    /** As a node has them that believes only voters. */
    static TransportOptions.Builder honest(String name, String certificate) {
        return member(name).tls(TestAuthority.tls(certificate).voters(VOTER)).subjectRules(SubjectRules::of);
    }

    Transport start(TransportOptions.Builder options) {
        Transport transport = NettyTransport.start(options.build());
        started.add(transport);
        return transport;
    }

    @Override
    public void close() {
        started.forEach(Transport::close);
    }
}
