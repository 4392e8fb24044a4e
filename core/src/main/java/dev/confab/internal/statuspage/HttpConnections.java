package dev.confab.internal.statuspage;

import io.netty.channel.Channel;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Limits the connections that wait for their client. At a limit the one that has waited longest is closed, never the new one, so
 * stalled clients cannot lock out a probe. The handler limits those that wait for an answer. Confined to the server's thread.
 */
final class HttpConnections {

    /** How many may be idle or have sent only a part of a request. */
    static final int RECEIVING_MAX = 256;

    /** How many may hold an answer in memory because their client does not read it. */
    static final int SENDING_MAX = 16;

    private final Set<Channel> receiving = new LinkedHashSet<>();
    private final Set<Channel> sending = new LinkedHashSet<>();

    void addReceiving(Channel channel) {
        add(channel, receiving, RECEIVING_MAX);
    }

    void addSending(Channel channel) {
        add(channel, sending, SENDING_MAX);
    }

    void remove(Channel channel) {
        receiving.remove(channel);
        sending.remove(channel);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // nothing is left to do if closing fails
    private void add(Channel channel, Set<Channel> waiting, int max) {
        remove(channel);
        waiting.add(channel);
        if (waiting.size() > max) {
            Channel oldest = waiting.iterator().next();
            waiting.remove(oldest);
            oldest.close();
        }
    }
}
