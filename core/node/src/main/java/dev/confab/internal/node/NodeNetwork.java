package dev.confab.internal.node;

import dev.confab.gossip.membership.MemberState;
import dev.confab.internal.gossip.AgeClock;
import dev.confab.internal.gossip.Gossip;
import dev.confab.internal.gossip.GossipListener;
import dev.confab.internal.gossip.NodeLoop;
import dev.confab.internal.gossip.membership.DiscoveryFormation;
import dev.confab.internal.gossip.membership.Formation;
import dev.confab.internal.gossip.membership.FormationProtocol;
import dev.confab.internal.gossip.membership.Founder;
import dev.confab.internal.gossip.membership.FoundingTerms;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.membership.MembershipOptions;
import dev.confab.internal.gossip.membership.Seed;
import dev.confab.internal.gossip.transport.Hello;
import dev.confab.internal.gossip.transport.InMemoryTransport;
import dev.confab.internal.gossip.transport.NettyTransport;
import dev.confab.internal.gossip.transport.PeerIdentity;
import dev.confab.internal.gossip.transport.TlsAccess;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.gossip.transport.TransportLimits;
import dev.confab.internal.gossip.transport.TransportOptions;
import dev.confab.internal.local.DataDirectory;
import dev.confab.internal.local.Identity;
import dev.confab.internal.local.LocalState;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.local.PreparedEpoch;
import dev.confab.internal.local.ReplicaLog;
import dev.confab.internal.local.TransportSecurity;
import dev.confab.internal.state.Rules;
import dev.confab.internal.supervision.Supervisor;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Makes the transport and the gossip that a node's options and its disk ask for. */
final class NodeNetwork {

    private NodeNetwork() {}

    /** Binds it, without accepting peers; a node that listens nowhere gets one inside this process. */
    static Transport transport(
            NodeOptions options, LocalState local, Supervisor supervisor, Function<Hello, Optional<String>> admission) {
        TransportOptions.Builder builder = TransportOptions.builder(options.cluster(), options.node())
                .incarnation(local.identity().incarnation())
                .peerIdentity(() -> options.nodeMetadata().isAgent() ? withoutDisk(local) : peerIdentity(local))
                .supervisor(supervisor)
                .supportedRules(Rules.NEWEST)
                .releaseCheck(NodeNetwork::objectionToRelease)
                .subjectRules(SubjectRules::of)
                .traffic(SubjectRules::trafficOf)
                .admission(admission);
        if (options.advertise() != null) {
            builder.advertise(options.advertise());
        }
        protect(builder, options.protection());
        if (options.listen() == null) {
            return new InMemoryTransport(builder.build(), () -> 1);
        }
        if (options.advertise() == null) {
            ListenAddressCheck.check(options.listen(), options.seeds(), InetAddress::getByName);
        }
        return NettyTransport.bind(builder.listen(options.listen()).build());
    }

    private static Optional<String> objectionToRelease(Hello peer) {
        return peer.supportedRules().version() >= Rules.OLDEST_WRITABLE
                ? Optional.empty()
                : Optional.of("node " + peer.node() + " at " + peer.advertised()
                        + " runs a release that is too old to run beside this one; upgrade in steps as docs/reference/earlier-releases.md says,"
                        + " or stop all nodes and start the new release on their data");
    }

    /** What the node says of its disk and its cluster. The nonce changes when a founding is abandoned. */
    static PeerIdentity peerIdentity(LocalState local) {
        PeerIdentity bound = local.clusterBinding().peerIdentity();
        DataDirectory directory = local.directory();
        return directory == null ? bound : new PeerIdentity(directory.identity().nonce(), bound.clusterId());
    }

    /** A leader of any release offers no vote to a node whose nonce is 0. */
    private static PeerIdentity withoutDisk(LocalState local) {
        return new PeerIdentity(0, local.clusterBinding().peerIdentity().clusterId());
    }

    private static void protect(TransportOptions.Builder builder, TransportSecurity protection) {
        if (protection.tls() != null) {
            builder.tls(protection.tls());
        }
        if (protection.secret() != null) {
            builder.secret(protection.secret());
        }
        if (protection.isInsecure()) {
            builder.insecure();
        }
    }

    /** It hears nobody before it is opened. */
    static Gossip gossip(
            NodeOptions options,
            LocalState local,
            Transport transport,
            NodeLoop loop,
            Random random,
            GossipListener listener) {
        Identity identity = local.identity();
        Member self = new Member(
                options.node(),
                transport.advertised(),
                identity.incarnation(),
                MemberState.ALIVE,
                options.nodeMetadata());
        return new Gossip(
                self,
                membership(options, local.directory()),
                formation(options, local, self, random),
                new ReplicaLog(
                        local.replica(),
                        local.clusterBinding(),
                        PreparedEpoch.in(local.directory()),
                        local.rivalEpoch()),
                transport,
                loop,
                AgeClock.system(),
                new Random(random.nextLong()), // a secure one would read from the kernel for each probe
                listener);
    }

    /** Without datagrams every probe needs a connection, and more members than connections would suspect each other for ever. */
    private static MembershipOptions membership(NodeOptions options, @Nullable DataDirectory directory) {
        List<Seed> seeds = new ArrayList<>(options.seeds());
        if (directory != null) {
            seeds.addAll(directory.voterAddressFile().seeds());
        }

        int membersMax = options.protection().secret() == null
                ? TransportLimits.DEFAULT.outboundConnectionsMax()
                : MembershipOptions.MEMBERS_MAX;
        return MembershipOptions.of(seeds.subList(0, Math.min(seeds.size(), Seed.SEEDS_MAX)), membersMax);
    }

    private static FormationProtocol formation(NodeOptions options, LocalState local, Member self, Random random) {
        Identity identity = local.identity();
        Founder founder = new Founder(self.id(), self.address(), identity.nonce());
        boolean knowsCluster =
                identity.clusterId() != null || local.replica().state().revision() > 0;
        if (options.isReplaceable() && !(knowsCluster && identity.record().isPresent())) {
            boolean isLastChoice = options.nodeMetadata().isEphemeral()
                    || TlsAccess.objectionToVoting(options.protection().tls()).isPresent();
            FoundingTerms terms = new FoundingTerms(options.founders(), options.backups() != null, isLastChoice);
            return new DiscoveryFormation(founder, terms, identity.ownFounding().orElse(null), random);
        }
        Formation formation = identity.record()
                .map(record -> Formation.settled(founder, record))
                .orElseGet(() -> options.discovery() == null
                        ? Formation.begin(founder, options.seeds(), random, Formation.PROBE_INTERVAL_NANOS)
                        : Formation.seek(founder, options.seeds(), random, Formation.PROBE_INTERVAL_NANOS));
        return options.nodeMetadata().isApplication() && !options.nodeMetadata().isAgent()
                ? formation
                : formation.asVisitor();
    }
}
