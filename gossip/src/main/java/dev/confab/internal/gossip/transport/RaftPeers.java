package dev.confab.internal.gossip.transport;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.gossip.transport.HandshakeQueue.Priority;
import io.netty.channel.Channel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The addresses to which this node sends Raft's messages; their handshakes go first. Before its handshake, an accepted connection shows
 * only an IP address, so those are remembered too. They decide nothing but the order. Thread-safe.
 */
final class RaftPeers {

    /** The two differ if the peer advertises the address of a service or a gateway. */
    private record Hosts(
            @Nullable InetAddress dialled, @Nullable InetAddress origin) {
        boolean contains(InetAddress ip) {
            return ip.equals(dialled) || ip.equals(origin);
        }
    }

    private final Map<Address, Hosts> peers = new ConcurrentHashMap<>();

    void add(Address peer) {
        peers.putIfAbsent(peer, new Hosts(null, null));
    }

    void remove(Address peer) {
        peers.remove(peer);
    }

    boolean contains(Address peer) {
        return peers.containsKey(peer);
    }

    void onDialling(Address peer, InetAddress ip) {
        peers.computeIfPresent(peer, (same, known) -> new Hosts(ip, known.origin()));
    }

    void onAccepted(Address peer, InetAddress ip) {
        peers.computeIfPresent(peer, (same, known) -> new Hosts(known.dialled(), ip));
    }

    Priority priorityOfDialled(Address to) {
        return contains(to) ? Priority.TO_VOTER : Priority.ORDINARY;
    }

    Priority priorityOfAccepted(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress from
                        && peers.values().stream().anyMatch(hosts -> hosts.contains(from.getAddress()))
                ? Priority.FROM_VOTER_HOST
                : Priority.ORDINARY;
    }
}
