package dev.confab.internal.statuspage;

import dev.confab.gossip.membership.MemberState;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.MemberView;
import dev.confab.internal.node.Node;
import dev.confab.internal.statuspage.StatusReport.Fleet;
import dev.confab.internal.statuspage.StatusReport.RevisionShare;
import dev.confab.internal.statuspage.StatusReport.SilentNode;
import dev.confab.internal.statuspage.StatusReport.Voter;
import dev.confab.runtime.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a node knows of all nodes at one moment: who answers, how far each is, who votes. Confined to one thread. */
final class FleetReader {

    private static final int NAMES_MAX = 20;
    private static final int REVISIONS_MAX = 8;
    private static final Duration DEAD_POD_SHOWN = Duration.ofMinutes(1);

    /** Stands for nodes that did not say yet how far they are, and for those of another epoch. */
    private static final long UNKNOWN = -1;

    private final Node node;
    private final PeerId self;
    private final Head head;
    private final List<MemberView> peers;
    private final long nowNanos;

    FleetReader(Node node) {
        this.node = node;
        this.self = node.cluster().self().id();
        this.head = node.head();
        this.nowNanos = node.cluster().nanoTime();
        this.peers = node.cluster().peers().stream()
                .filter(peer -> !(node.isReplaceable() && isDeletedPod(peer)))
                .sorted(Comparator.comparing(peer -> peer.member().id().name()))
                .toList();
    }

    /** Without a leader it is still shown, because it may be one of the missing voters. */
    private boolean isDeletedPod(MemberView peer) {
        Long heardMillisAgo = heardMillisAgo(peer);
        return peer.member().state() == MemberState.DEAD
                && node.nodeHealth().connection() == Connection.READY
                && (heardMillisAgo == null || heardMillisAgo > DEAD_POD_SHOWN.toMillis())
                && !node.cluster().voters().contains(peer.member().id());
    }

    Fleet fleet() {
        List<MemberView> silent = peers.stream().filter(FleetReader::isSilent).toList();
        long answering = 1 + peers.stream().filter(FleetReader::isAnswering).count();
        return new Fleet(
                (int) answering,
                revisions(),
                peers.stream()
                        .filter(FleetReader::isAnswering)
                        .map(this::heardMillisAgo)
                        .filter(Objects::nonNull)
                        .max(Comparator.naturalOrder())
                        .orElse(null),
                silent.size(),
                latest(silent, nowNanos).stream().map(this::silentNode).toList(),
                rejecting());
    }

    /** The dead are remembered for a day, and must not crowd out a node that has just fallen silent. */
    static List<MemberView> latest(List<MemberView> silent, long nowNanos) {
        return silent.stream()
                .sorted(Comparator.comparingLong(peer -> nowNanos - peer.goneNanos()))
                .limit(NAMES_MAX)
                .sorted(Comparator.comparing(peer -> peer.member().id().name()))
                .toList();
    }

    private List<String> rejecting() {
        Stream<String> here = node.reads().settings().rejected().isEmpty() ? Stream.of() : Stream.of(self.name());
        return Stream.concat(here, node.rejectingNodes().names().stream())
                .limit(NAMES_MAX)
                .toList();
    }

    private static boolean isAnswering(MemberView peer) {
        return peer.member().state() == MemberState.ALIVE;
    }

    /** One that said goodbye is not missed, nor is a program of the command line. */
    private static boolean isSilent(MemberView peer) {
        MemberState state = peer.member().state();
        return peer.member().nodeMetadata().isApplication()
                && (state == MemberState.SUSPECT || state == MemberState.DEAD);
    }

    private SilentNode silentNode(MemberView peer) {
        return new SilentNode(
                peer.member().id().name(), peer.member().address().toString(), state(peer), heardMillisAgo(peer));
    }

    private List<RevisionShare> revisions() {
        Map<Long, List<String>> nodes = new TreeMap<>(Comparator.reverseOrder());
        nodes.put(head.revision(), new ArrayList<>(List.of(self.name())));
        peers.stream()
                .filter(FleetReader::isAnswering)
                .forEach(peer -> nodes.computeIfAbsent(revision(peer), revision -> new ArrayList<>())
                        .add(peer.member().id().name()));
        List<RevisionShare> shares = new ArrayList<>();
        nodes.forEach((revision, names) -> shares.add(share(revision, names)));
        return shares.size() <= REVISIONS_MAX ? shares : withOldestTogether(shares);
    }

    private static RevisionShare share(long revision, List<String> names) {
        List<String> first = names.stream().limit(NAMES_MAX).toList();
        return new RevisionShare(revision == UNKNOWN ? null : revision, names.size(), first);
    }

    private static List<RevisionShare> withOldestTogether(List<RevisionShare> shares) {
        List<RevisionShare> rest = shares.subList(REVISIONS_MAX - 1, shares.size());
        RevisionShare together = new RevisionShare(
                null,
                rest.stream().mapToInt(RevisionShare::count).sum(),
                rest.stream()
                        .flatMap(share -> share.nodes().stream())
                        .limit(NAMES_MAX)
                        .toList());
        return Stream.concat(shares.stream().limit(REVISIONS_MAX - 1), Stream.of(together))
                .toList();
    }

    private long revision(MemberView peer) {
        Head theirs = peer.head();
        return theirs.revision() > 0 && theirs.epoch().equals(head.epoch()) ? theirs.revision() : UNKNOWN;
    }

    /** A node that does not vote itself goes by what the others say. */
    List<Voter> voters() {
        List<String> names = node.cluster().voters().stream().map(PeerId::name).toList();
        if (names.isEmpty()) {
            names = peers.stream()
                    .filter(peer -> peer.isVoter() && peer.member().state() != MemberState.LEFT)
                    .filter(peer ->
                            peer.head().epoch().compareTo(head.epoch()) >= 0) // else it was lost before a recovery
                    .map(peer -> peer.member().id().name())
                    .toList();
        }
        Map<String, MemberView> byName = peers.stream()
                .collect(Collectors.toMap(peer -> peer.member().id().name(), peer -> peer, (one, other) -> one));
        Optional<String> leader = node.cluster().leader().map(PeerId::name);
        return names.stream()
                .sorted()
                .map(name -> voter(name, leader.filter(name::equals).isPresent(), byName.get(name)))
                .toList();
    }

    private Voter voter(String name, boolean isLeader, @Nullable MemberView peer) {
        if (name.equals(self.name())) {
            return new Voter(name, isLeader, "alive", head.revision(), null);
        }
        if (peer == null) {
            return new Voter(name, isLeader, "unknown", null, null);
        }
        long revision = revision(peer);
        return new Voter(name, isLeader, state(peer), revision == UNKNOWN ? null : revision, heardMillisAgo(peer));
    }

    private static String state(MemberView peer) {
        return peer.member().state().name().toLowerCase(Locale.ROOT);
    }

    private @Nullable Long heardMillisAgo(MemberView peer) {
        return peer.lastHeardNanos().isPresent() ? Math.max(0, (nowNanos - peer.heardNanos()) / 1_000_000) : null;
    }
}
