package dev.confab.internal.api;

import dev.confab.PeerStatus;
import dev.confab.gossip.wire.Head;
import dev.confab.internal.json.Json;
import dev.confab.runtime.ClusterReport.Voter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One node as {@code status} lists it. Immutable.
 *
 * @param peer absent for a voter that was gone before the asking node joined
 */
record NodeRow(String node, String role, String address, Optional<PeerStatus> peer) {

    /** Returns a row for each peer and each voter, sorted by name. */
    static List<NodeRow> of(List<PeerStatus> peers, List<Voter> voters) {
        Map<String, NodeRow> rows = new TreeMap<>();
        for (Voter voter : voters) {
            rows.put(
                    voter.node(),
                    new NodeRow(voter.node(), "voter", voter.address().orElse("?"), Optional.empty()));
        }
        for (PeerStatus peer : peers) {
            boolean isVoter = voters.isEmpty() ? peer.role() == PeerStatus.Role.VOTER : rows.containsKey(peer.node());
            String role = isVoter ? "voter" : "follower";
            rows.put(
                    peer.node(),
                    new NodeRow(
                            peer.node(),
                            peer.role() == PeerStatus.Role.LEADER ? "leader" : role,
                            peer.address(),
                            Optional.of(peer)));
        }
        return List.copyOf(rows.values());
    }

    Map<String, Object> json(Findings findings) {
        Map<String, Object> json = Json.object()
                .with("node", node)
                .with("role", role)
                .with("state", state())
                .with("revision", revision())
                .with("behind", behind())
                .with("heardMillisAgo", heard().map(Duration::toMillis))
                .with("address", address)
                .with(
                        "certificate",
                        node.equals(findings.own().node())
                                ? findings.own().certificate()
                                : peer.flatMap(PeerStatus::certificate))
                .with("labels", peer.map(PeerStatus::labels).orElse(Map.of()));
        json.putAll(findings.json(node));
        return json;
    }

    private String state() {
        return peer.map(known -> known.state().name().toLowerCase(Locale.ROOT)).orElse("silent");
    }

    private Optional<Long> revision() {
        return peer.flatMap(PeerStatus::head).map(Head::revision);
    }

    private Optional<Long> behind() {
        return peer.flatMap(known -> known.lag().stream().boxed().findFirst());
    }

    private Optional<Duration> heard() {
        return peer.flatMap(PeerStatus::lastHeard);
    }
}
