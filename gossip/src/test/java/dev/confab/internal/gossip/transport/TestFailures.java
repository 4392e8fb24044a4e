package dev.confab.internal.gossip.transport;

import dev.confab.gossip.wire.Address;
import java.util.concurrent.atomic.AtomicLong;

/** Makes {@link ConnectionFailures} for the tests of other packages. Their time stands still. */
public final class TestFailures {

    private static final Address SELF = new Address("self", 1);

    private TestFailures() {}

    /** Dials of that address have failed for long. */
    public static ConnectionFailures unreached(Address peer) {
        AtomicLong now = new AtomicLong();
        ConnectionFailures failures = new ConnectionFailures(SELF, now::get);
        while (failures.unreached().isEmpty()) {
            now.addAndGet(ConnectionFailures.REPEAT_MAX.toNanos());
            failures.onUnreachable(peer, "timed out");
        }
        return failures;
    }

    /** A handshake with that address has failed. */
    public static ConnectionFailures rejected(Address peer) {
        ConnectionFailures failures = new ConnectionFailures(SELF, () -> 0);
        failures.onHandshakeFailed(peer, "another authority");
        return failures;
    }
}
