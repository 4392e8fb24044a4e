package dev.confab.internal.gossip;

import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.Member;
import dev.confab.internal.gossip.transport.Hello;
import dev.confab.internal.gossip.transport.Transport;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Checks what members claim about each other against what connections prove, so that no member takes another one out for good by its name
 * or by forged gossip. Objects to nothing if this node believes every member. Thread-safe.
 */
record VoterProtection(Transport transport, LongSupplier wallMillis) {

    /**
     * How far an incarnation may be ahead of the wall clock, by which incarnations begin. Under a fixed limit a record at that limit could
     * never be refuted; this one rises by one each millisecond.
     */
    static final Duration INCARNATION_LEAD_MAX = Duration.ofDays(1_000 * 365L);

    /** Whether that record may go into the member table. */
    boolean isCredible(Member record) {
        return !transport.voters().isSet()
                || (record.incarnation() <= wallMillis.getAsLong() + INCARNATION_LEAD_MAX.toMillis()
                        && provenAddress(record.id())
                                .map(record.address()::equals)
                                .orElse(true));
    }

    /** The address of that node, if it is connected with a voter's certificate. */
    Optional<Address> provenAddress(PeerId node) {
        return transport.connected().voter(node).map(Hello::advertised);
    }

    /** Why that hello is refused: it has the name of a connected voter, and no voter's certificate. */
    Optional<String> objection(Hello hello) {
        return provenAddress(hello.node())
                .filter(address -> !transport.voters().believes(hello))
                .map(address -> "a node named " + hello.node() + " with a voter's certificate lives at " + address
                        + "; give each node its own name");
    }

    /** Whether the node that is connected at that address keeps its name against this hello: only its own kind of certificate does. */
    boolean keepsName(Address holder, Hello hello) {
        return !transport.voters().isSet()
                || transport
                        .peerAt(holder)
                        .or(() -> transport
                                .connected()
                                .named(hello.node())
                                .filter(peer -> peer.advertised().equals(holder)))
                        .filter(peer -> peer.node().equals(hello.node()))
                        .filter(peer -> transport.voters().believes(peer)
                                || peer.certificate().equals(hello.certificate()))
                        .isPresent();
    }
}
