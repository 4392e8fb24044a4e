package dev.confab;

import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.concurrent.Attachments;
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
 * @param leader who leads, as far as this node knows
 * @param term the term of the agreement, 0 on a node that does not vote
 * @param head how far it has come
 * @param freshness how old its view is
 * @param connection how it stands to its cluster
 * @param peers the other nodes it knows, by name, those that are gone among them for a day
 * @param rejections how many datagrams and connections that came to its port were rejected, by reason
 * @param rejectedValues the values that settings of this node do not take at present, and why
 * @param rejectedValueCount how many values its settings have rejected since the start
 * @param problem what an operator has to act on; absent while all is well, and again when it is over. It also names private keys that do
 *     not fit, and the first ten sealed values that they do not open
 * @param rules the version of the cluster's rules, which {@link Confab#upgradeRules} raises; 0 before this node knows the cluster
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
        int rules) {

    private static final Attachments<Status, Details> DETAILS =
            new Attachments<>(new Details("", List.of(), false, Placement.UNKNOWN));

    private record Details(String certificate, List<String> unprotected, boolean hasFailed, Placement placement) {

        static Details of(Node node, boolean hasFailed) {
            NodeHealth health = node.nodeHealth();
            Stream<PeerId> self =
                    health.isUnprotected() ? Stream.of(node.cluster().self().id()) : Stream.empty();
            Stream<PeerId> peers = health.connectedPeers().all().stream()
                    .filter(peer -> !peer.wantsSignatures())
                    .map(Hello::node);
            return new Details(
                    health.certificates().map(own -> own.current().name()).orElse(""),
                    Stream.concat(self, peers).map(PeerId::name).sorted().toList(),
                    hasFailed,
                    node.cluster().placement());
        }
    }

    public Status {
        rejections = Map.copyOf(rejections);
        rejectedValues = List.copyOf(rejectedValues);
        voters = List.copyOf(voters);
        peers = List.copyOf(peers);
    }

    /** A status without the version of the cluster's rules. */
    public Status(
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
            Optional<String> problem) {
        this(
                node,
                address,
                isReady,
                isVoter,
                voters,
                leader,
                term,
                head,
                freshness,
                connection,
                peers,
                rejections,
                rejectedValues,
                rejectedValueCount,
                problem,
                0);
    }

    /** The name of this node's certificate; absent without TLS, or if it has no name. No part of this record's equality. */
    public Optional<String> certificate() {
        return Optional.of(DETAILS.of(this).certificate()).filter(name -> !name.isEmpty());
    }

    /**
     * The nodes that believe every member, sorted: those of releases before 0.3.0, and those without {@code Tls.voters(...)}. It covers this
     * node and those it has a connection with, and is empty without TLS. No part of this record's equality.
     */
    public List<String> unprotected() {
        return DETAILS.of(this).unprotected();
    }

    /**
     * Whether this node has failed for good, as one does whose name is taken: it serves what it has, but will not get better by itself.
     * {@link #problem} says why. No part of this record's equality.
     */
    public boolean hasFailed() {
        return DETAILS.of(this).hasFailed();
    }

    /**
     * The levels ({@code region}, {@code zone}, {@code host}) at which writes would survive any single loss now, by the voters' labels.
     * Empty if {@link #voters} is. No part of this record's equality.
     */
    public List<String> survives() {
        return DETAILS.of(this).placement().survivedLevels();
    }

    /**
     * The regions, zones and hosts whose loss would stop writes now, such as {@code region=eu}. Empty if {@link #voters} is, or if they lack
     * these labels. No part of this record's equality.
     */
    public List<String> fatalLosses() {
        return DETAILS.of(this).placement().fatalLosses();
    }

    static Status of(Instance instance, Freshness freshness) {
        boolean hasFailed = instance.health().hasFailed(); // first, so that the problem names it
        Optional<Node> node = instance.asNode();
        Optional<ClusterView> cluster = node.map(Node::cluster);
        Status status = new Status(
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
                cluster.map(ClusterView::rules).orElse(0));
        Details details = node.map(member -> Details.of(member, hasFailed))
                .orElse(new Details("", List.of(), hasFailed, Placement.UNKNOWN));
        return DETAILS.attach(status, details);
    }
}
