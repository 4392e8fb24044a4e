package dev.confab.internal.gossip.transport;

import dev.confab.gossip.wire.PeerId;
import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Who is at the other end of the open TLS connections, in either direction. Unlike gossip and datagrams, these prove a certificate. Any
 * member can claim any node name, so under one name a voter's certificate counts before all others. Thread-safe.
 */
public final class ConnectedPeers {

    /** Of a transport that proves nobody; it stays empty. */
    static final ConnectedPeers NONE = new ConnectedPeers(VoterNames.UNSET);

    private final VoterNames voterNames;
    private final Map<PeerId, List<Hello>> open = new ConcurrentHashMap<>();
    private final Map<PeerId, Hello> voters = new ConcurrentHashMap<>();
    private final Map<PeerId, OtherNames> otherNames = new ConcurrentHashMap<>();
    private final Map<Channel, Hello> channels = new ConcurrentHashMap<>();
    private volatile Runnable onVotersChanged = () -> {};

    /** A peer that was given other names of voters than this node. */
    public record OtherNames(Hello peer, VoterNames names) {}

    public ConnectedPeers(VoterNames voterNames) {
        this.voterNames = voterNames;
    }

    /** The peer of that name; empty if no connection with it is open. */
    public Optional<Hello> named(PeerId node) {
        return voter(node).or(() -> earliest(open.getOrDefault(node, List.of())));
    }

    /** The peer of that name if it has a voter's certificate, whether it votes or not. None has if the option is not set. */
    public Optional<Hello> voter(PeerId node) {
        return Optional.ofNullable(voters.get(node));
    }

    /** One peer for each name. */
    public List<Hello> all() {
        return open.keySet().stream().flatMap(node -> named(node).stream()).toList();
    }

    /** All that {@link #voter} returns. */
    public List<Hello> voters() {
        return List.copyOf(voters.values());
    }

    public boolean hasVoter() {
        return !voters.isEmpty();
    }

    public boolean isEmpty() {
        return open.isEmpty();
    }

    /** The peers that named other voters, as far as they said so. */
    public List<OtherNames> withOtherNames() {
        return List.copyOf(otherNames.values());
    }

    /** Sets the one listener of {@link #voters}; it is called on the transport thread. */
    public void onVotersChanged(Runnable listener) {
        onVotersChanged = listener;
    }

    /** That peer said which certificates it believes. */
    public synchronized void onNames(Hello peer, VoterNames names) {
        boolean isOther = voterNames.isSet() && names.isSet() && !names.equals(voterNames);
        if (isOther && named(peer.node()).filter(known -> isSame(known, peer)).isPresent()) {
            otherNames.put(peer.node(), new OtherNames(peer, names));
        }
    }

    /** The peer counts as connected until that channel is closed. */
    void track(Channel channel, Hello peer) {
        channels.put(channel, peer);
        onOpened(peer);
        var unused = channel.closeFuture().addListener(closed -> removeIfClosed(channel, peer));
    }

    void removeClosed() {
        channels.forEach(this::removeIfClosed);
    }

    private void removeIfClosed(Channel channel, Hello peer) {
        if (!channel.isOpen()) {
            onClosed(peer);
            channels.remove(channel);
        }
    }

    public synchronized void onOpened(Hello peer) {
        List<Hello> hellos = new ArrayList<>(open.getOrDefault(peer.node(), List.of()));
        hellos.add(peer);
        put(peer.node(), hellos);
    }

    @SuppressWarnings("ReferenceEquality") // each connection has its own instance, so a repeated call does no harm
    public synchronized void onClosed(Hello peer) {
        List<Hello> hellos = new ArrayList<>(open.getOrDefault(peer.node(), List.of()));
        hellos.removeIf(hello -> hello == peer);
        put(peer.node(), hellos);
    }

    private void put(PeerId node, List<Hello> hellos) {
        open.compute(node, (name, before) -> hellos.isEmpty() ? null : List.copyOf(hellos));
        otherNames.computeIfPresent(
                node, (name, other) -> hellos.stream().anyMatch(hello -> isSame(hello, other.peer())) ? other : null);
        Optional<Hello> voter = earliest(hellos.stream()
                .filter(hello -> voterNames.includes(hello.certificate()))
                .toList());
        if (!voter.equals(voter(node))) {
            voters.compute(node, (name, before) -> voter.orElse(null));
            onVotersChanged.run();
        }
    }

    private static boolean isSame(Hello one, Hello other) {
        return one.isSameNodeAs(other) && one.certificate().equals(other.certificate());
    }

    /** Of two nodes with one name, the later one steps aside. */
    private static Optional<Hello> earliest(List<Hello> hellos) {
        return hellos.stream().min(Comparator.comparingLong(Hello::incarnation));
    }
}
