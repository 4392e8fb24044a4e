package dev.confab.internal.gossip.simulation;

import dev.confab.internal.gossip.simulation.SimulatedTransport.Message;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * The processor time of a simulated node. The node earns its share of a core all the time, and can save a little. When it has spent all, it
 * stands still until it has earned a time slice, while messages wait for it. The costs are of the order that a profile of real nodes shows.
 */
final class Processor {

    static final long STEP_NANOS = 30_000;

    /** For each end of a new connection. */
    static final long HANDSHAKE_NANOS = 1_500_000;

    /** For each second of an open connection: both ends of its pings. */
    static final long KEEP_ALIVE_NANOS = 40_000;

    private static final long MESSAGE_NANOS = 100_000;
    private static final long BYTE_NANOS = 100;
    private static final long SLICE_NANOS = 2 * Network.MILLI;
    private static final long SAVED_NANOS_MAX = 50 * Network.MILLI;

    /** A datagram is lost if this many messages wait, as a socket's buffer of 200 kB has it. */
    private static final int WAITING_MAX = 100;

    private final Network network;
    private final Queue<Message> waiting = new ArrayDeque<>();
    private double share = 1;
    private boolean isLimited;
    private boolean isStopped;
    private long savedNanos;
    private long earnedAtNanos;
    private long spentNanos;

    Processor(Network network) {
        this.network = network;
        this.earnedAtNanos = network.now();
    }

    /** From now on the node gets that share of a core, and a smaller one at once. Before the first call, work takes no time. */
    void limit(double share) {
        earn();
        savedNanos = share < this.share && isLimited ? 0 : savedNanos;
        this.share = share;
        isLimited = true;
    }

    long spentNanos() {
        return spentNanos;
    }

    void spend(long nanos) {
        spentNanos += nanos;
        savedNanos -= isLimited ? nanos : 0;
    }

    /** Pays for sending or for receiving it. */
    void spend(Message message) {
        spend(MESSAGE_NANOS + BYTE_NANOS * message.payload().length);
    }

    boolean isRunning() {
        earn();
        isStopped = isLimited && savedNanos < (isStopped ? SLICE_NANOS : 0);
        return !isStopped;
    }

    /** Whether messages wait for processor time. */
    boolean hasBacklog() {
        return !waiting.isEmpty();
    }

    void offer(Message message) {
        if (!message.isDatagram() || waiting.size() < WAITING_MAX) {
            waiting.add(message);
        }
    }

    /** Hands over the waiting messages for as long as the node runs. */
    void deliverTo(SimulatedTransport transport) {
        while (!waiting.isEmpty() && isRunning()) {
            spend(waiting.element());
            transport.arrive(waiting.remove());
        }
    }

    private void earn() {
        savedNanos = Math.min(SAVED_NANOS_MAX, savedNanos + (long) (share * (network.now() - earnedAtNanos)));
        earnedAtNanos = network.now();
    }
}
