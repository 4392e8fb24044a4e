package dev.confab.internal.gossip.transport;

import dev.confab.gossip.wire.Address;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The connections that this node dials to one address: the shared one, and one for each {@link Traffic} that has its own. Such traffic uses
 * the shared connection until its own is open, so an election waits for no handshake. Only the shared one has a visible state, and the
 * others end with it. {@link #send}, {@link #use} and {@link #shared} are thread-safe, the rest is confined to the transport thread.
 */
final class PeerConnections {

    private final Address to;
    private final ConnectionContext context;
    private final Dialer dialer;
    private final ReconnectingConnection shared;
    private final Map<Traffic, ReconnectingConnection> dedicated = new ConcurrentHashMap<>();
    private volatile boolean isUsed = true;

    PeerConnections(Address to, ConnectionContext context, Dialer dialer, Consumer<OutboundConnectionEvent> events) {
        this.to = to;
        this.context = context;
        this.dialer = dialer;
        this.shared = new ReconnectingConnection(to, Traffic.ORDINARY, context, dialer, event -> {
            if (event.state() != ConnectionState.CONNECTED) {
                closeDedicated(String.valueOf(event.reason()));
            }
            events.accept(event);
        });
    }

    ReconnectingConnection shared() {
        return shared;
    }

    PeerConnections use() {
        isUsed = true;
        return this;
    }

    /** Whether they were in use at or since the last call. Those of Raft always are, so that an election waits for no handshake. */
    boolean checkAndResetUsed() {
        boolean wasUsed = isUsed;
        isUsed = context.raftPeers().contains(to) || shared.isBusy();
        return wasUsed || isUsed;
    }

    /** Queues the message, or fails its future. */
    void send(PendingSend message) {
        Traffic traffic = context.options().trafficOf(message.subject);
        ReconnectingConnection own = dedicated.get(traffic);
        if (traffic.hasOwnConnection() && (own == null || own.state() == ConnectionState.DISCONNECTED)) {
            context.raftPeers().add(to);
            var unused = message.written.thenRun(() -> open(traffic));
        }
        (own != null && own.state() == ConnectionState.CONNECTED ? own : shared).send(message);
    }

    private void open(Traffic traffic) {
        if (shared.state() == ConnectionState.CONNECTED) {
            dedicated
                    .computeIfAbsent(
                            traffic, any -> new ReconnectingConnection(to, traffic, context, dialer, event -> {}))
                    .onMore();
        }
    }

    private void closeDedicated(String reason) {
        List<ReconnectingConnection> all = List.copyOf(dedicated.values());
        dedicated.clear();
        all.forEach(connection -> connection.retire(reason));
    }

    void repair() {
        shared.repair();
        dedicated.values().forEach(ReconnectingConnection::repair);
    }

    void greetAgain() {
        shared.greetAgain();
        dedicated.values().forEach(ReconnectingConnection::greetAgain);
    }
}
