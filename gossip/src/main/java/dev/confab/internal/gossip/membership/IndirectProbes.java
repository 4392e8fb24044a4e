package dev.confab.internal.gossip.membership;

import dev.confab.gossip.wire.PeerId;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;

/**
 * The probes that this node makes for others (SWIM §3.1): an answer is passed on, and where none comes in time the one who
 * asked hears that, too, so that it knows its own connection to be sound. Confined to the node loop.
 */
final class IndirectProbes {

    /** How many probes for others may be under way; who asks beyond it gets no answer. */
    static final int RELAYS_MAX = 256;

    private final MemberStates memberStates;
    private final PiggybackBatch piggybackBatch;
    private final Random random;
    private final long nackAfterNanos;
    private final Map<Long, Relay> underWay = new LinkedHashMap<>();

    private record Relay(Member asker, long askersNumber, PeerId target, long nackAtNanos) {}

    /** @param nackAfterNanos how long to wait for the target; shorter than the asker waits for the relay */
    IndirectProbes(MemberStates memberStates, PiggybackBatch piggybackBatch, Random random, long nackAfterNanos) {
        this.memberStates = memberStates;
        this.piggybackBatch = piggybackBatch;
        this.random = random;
        this.nackAfterNanos = nackAfterNanos;
    }

    /** Whether a peer that another wants to know of has not answered yet. */
    boolean areWaiting() {
        return !underWay.isEmpty();
    }

    /** When the first wait is over, in lived time. */
    long dueNanos() {
        return areWaiting() ? underWay.values().iterator().next().nackAtNanos() : Long.MAX_VALUE;
    }

    /** Probes the target at the address that is known here: nobody makes this node dial where it knows nobody. */
    void onRequest(Member asker, long askersNumber, PeerId target, ClockReading at) {
        MemberView row = memberStates.table().get(target);
        if (row == null || target.equals(memberStates.self().id())) {
            piggybackBatch.nack(asker, askersNumber);
        } else if (underWay.size() < RELAYS_MAX) {
            long number = random.nextLong();
            underWay.put(number, new Relay(asker, askersNumber, target, at.livedNanos() + nackAfterNanos));
            piggybackBatch.probe(row.member(), number, false);
        }
    }

    void onAck(PeerId from, MembershipMessage.Ack ack) {
        Relay relay = underWay.get(ack.number());
        if (relay != null && relay.target().equals(from)) {
            underWay.remove(ack.number());
            piggybackBatch.relayed(relay.asker(), relay.askersNumber(), ack, from);
        }
    }

    /** All wait for the same time, so the oldest are the first to be over. */
    void expire(ClockReading at) {
        for (Iterator<Relay> oldest = underWay.values().iterator(); oldest.hasNext(); ) {
            Relay relay = oldest.next();
            if (at.livedNanos() < relay.nackAtNanos()) {
                return;
            }
            oldest.remove();
            piggybackBatch.nack(relay.asker(), relay.askersNumber());
        }
    }
}
