package dev.confab.internal.gossip.transport;

import dev.confab.internal.gossip.transport.TransportOptions.Builder;
import java.time.Duration;

/** Changes the timeouts of a transport, which are the same on every node in production. */
final class TestTimeouts {

    private TestTimeouts() {}

    static Builder withHandshakeTimeout(Builder options, Duration timeout) {
        options.handshakeTimeout = timeout;
        return options;
    }

    static Builder withSilenceMax(Builder options, Duration max) {
        options.silenceMax = max;
        return options;
    }

    static Builder withBackoff(Builder options, Duration min, Duration max) {
        options.backoffMin = min;
        options.backoffMax = max;
        return options;
    }
}
