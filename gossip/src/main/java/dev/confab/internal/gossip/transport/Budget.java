package dev.confab.internal.gossip.transport;

import java.util.Optional;

/** How much may wait at once, in bytes and in messages. Thread-safe. */
final class Budget {

    private final long bytesMax;
    private final int messagesMax;
    private long bytes;
    private int messages;

    Budget(TransportLimits limits) {
        this.bytesMax = limits.outboundBytesMax();
        this.messagesMax = limits.outboundMessagesMax();
    }

    /** Takes room for one message, or says which limit is in the way. */
    synchronized Optional<String> reserve(int size) {
        long bytesWanted = bytes + size;
        int messagesWanted = messages + 1;
        if (bytesWanted <= bytesMax && messagesWanted <= messagesMax) {
            bytes = bytesWanted;
            messages = messagesWanted;
            return Optional.empty();
        }
        return Optional.of(
                bytesWanted > bytesMax
                        ? "outboundBytesMax is " + bytesMax + ", needed " + bytesWanted
                        : "outboundMessagesMax is " + messagesMax + ", needed " + messagesWanted);
    }

    synchronized void release(int size) {
        bytes = Math.max(0, bytes - size);
        messages = Math.max(0, messages - 1);
    }

    /** Frees all room. Messages that still have some may release it later. */
    synchronized void reset() {
        bytes = 0;
        messages = 0;
    }
}
