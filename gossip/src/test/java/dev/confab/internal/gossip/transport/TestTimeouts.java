package dev.confab.internal.gossip.transport;

import java.time.Duration;

/** Changes the timeouts of a transport, which are the same on every node in production. */
final class TestTimeouts {

    private TestTimeouts() {}

    static TransportOptions.Builder withHandshakeTimeout(TransportOptions.Builder options, Duration timeout) {
        options.handshakeTimeout = timeout;
        return options;
    }

    static TransportOptions.Builder withSilenceMax(TransportOptions.Builder options, Duration max) {
        options.silenceMax = max;
        return options;
    }

    static TransportOptions.Builder withBackoff(TransportOptions.Builder options, Duration min, Duration max) {
        options.backoffMin = min;
        options.backoffMax = max;
        return options;
    }
}
