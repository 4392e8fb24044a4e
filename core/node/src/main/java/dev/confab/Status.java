package dev.confab;

import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.transport.Hello;
import dev.confab.internal.health.NodeHealth;
import dev.confab.internal.node.ClusterView;
import dev.confab.internal.node.Instance;
import dev.confab.internal.node.Node;
import dev.confab.internal.voters.Placement;
import dev.confab.runtime.Connection;
import dev.confab.settings.Rejection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a node knows of itself and of the cluster at one moment. Immutable.
 *
 * @param node this node's name
 * @param address where others reach it
 * @param isReady whether it has a configuration to serve
 * @param isVoter whether it takes part in the agreement
 * @param voters who votes, as a member of the group knows it; empty on a node that is none
 * @param leader who leads, as far as this node knows; after a change of leader, a follower knows none until it writes, syncs or is asked
 *     for {@link Confab#leader}
 * @param term the term of the agreement, 0 on a node that does not vote
 * @param head how far it has come
 * @param freshness how old its view is
 * @param connection how it stands to its cluster
 * @param peers the other nodes it knows, by name, those that are gone among them for a day
 * @param rejections how many datagrams and connections that came to its port were rejected, by reason
 * @param rejectedValues the values that settings, listeners and beans of this node do not take at present, and why
 * @param rejectedValueCount how many values its settings have rejected since the start
 * @param problem what an operator has to act on; absent while all is well, and again when it is over. It also names private keys that do
 *     not fit, and the first ten sealed values that they do not open
 * @param rules the version of the cluster's rules, which {@link Confab#upgradeRules} raises; 0 before this node knows the cluster
 * @param certificate the name of this node's certificate; absent without TLS, or if it has no name
 * @param unprotected the nodes that believe every member since they lack {@code Tls.voters(...)}, sorted. It covers this node and those
 *     it has a connection with, and is empty without TLS
 * @param hasFailed whether this node has failed for good, as one does whose name is taken: it serves what it has, but will not get better
 *     by itself. {@code problem} says why
 * @param survives the levels ({@code region}, {@code zone}, {@code host}) at which writes would survive any single loss now, by the
 *     voters' labels. Empty if {@code voters} is
 * @param fatalLosses the regions, zones and hosts whose loss would stop writes now, such as {@code region=eu}. Empty if {@code voters} is,
 *     or if they lack these labels
 */
public record Status(
        String node,
        String address,
        boolean isReady,
        boolean isVoter,
        List<String> voters,
        Optional<String> leader,
        long term,
        Head head,
        Freshness freshness,
        Connection connection,
        List<PeerStatus> peers,
        Map<String, Long> rejections,
        List<Rejection> rejectedValues,
        long rejectedValueCount,
        Optional<String> problem,
        int rules,
        Optional<String> certificate,
        List<String> unprotected,
        boolean hasFailed,
        List<String> survives,
        List<String> fatalLosses) {

    public Status {
        rejections = Map.copyOf(rejections);
        rejectedValues = List.copyOf(rejectedValues);
        voters = List.copyOf(voters);
        peers = List.copyOf(peers);
        unprotected = List.copyOf(unprotected);
        survives = List.copyOf(survives);
        fatalLosses = List.copyOf(fatalLosses);
    }

    static Status of(Instance instance, Freshness freshness) {
        boolean hasFailed = instance.health().hasFailed(); // first, so that the problem names it
        Optional<Node> node = instance.asNode();
        Optional<ClusterView> cluster = node.map(Node::cluster);
        Placement placement = cluster.map(ClusterView::placement).orElse(Placement.UNKNOWN);
        return new Status(
                instance.name().name(),
                cluster.map(view -> view.self().address().toString()).orElse(""),
                instance.isReadyForApplication(),
                cluster.filter(ClusterView::isVoter).isPresent(),
                cluster.stream()
                        .flatMap(view -> view.voters().stream())
                        .map(Object::toString)
                        .toList(),
                cluster.flatMap(ClusterView::leader).map(Object::toString),
                cluster.map(ClusterView::term).orElse(0L),
                instance.reads().position().head(),
                freshness,
                instance.health().connection(),
                node.map(PeerStatus::of).orElse(List.of()),
                node.map(Node::rejections).orElse(Map.of()),
                instance.reads().settings().rejected(),
                instance.reads().settings().rejections(),
                instance.problem(),
                cluster.map(ClusterView::rules).orElse(0),
                node.flatMap(member -> member.nodeHealth().certificates())
                        .map(own -> own.current().name())
                        .filter(name -> !name.isEmpty()),
                node.map(Status::unprotectedNodes).orElse(List.of()),
                hasFailed,
                placement.survivedLevels(),
                placement.fatalLosses());
    }

    private static List<String> unprotectedNodes(Node node) {
        NodeHealth health = node.nodeHealth();
        Stream<PeerId> self =
                health.isUnprotected() ? Stream.of(node.cluster().self().id()) : Stream.empty();
        Stream<PeerId> peers = health.connectedPeers().all().stream()
                .filter(peer -> !peer.wantsSignatures())
                .map(Hello::node);
        return Stream.concat(self, peers).map(PeerId::name).sorted().toList();
    }
}
