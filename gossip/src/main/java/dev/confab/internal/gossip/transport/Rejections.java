package dev.confab.internal.gossip.transport;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.RateLimitedLog;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Counts the datagrams and connections that were rejected and says so in the log, once per minute and reason at most: who
 * floods a port must not flood the log as well. Thread-safe.
 */
public final class Rejections {

    private static final Log LOG = Log.of(Rejections.class);

    private final PeerId node;
    private final Map<Reason, Tally> tallies = new EnumMap<>(Reason.class);

    /** Why something was rejected. */
    public enum Reason {
        MALFORMED_DATAGRAM("datagram", "it is none of ours; find out who else sends to this port"),
        UNSEALED_DATAGRAM(
                "datagram",
                "it was not sealed with this cluster's secret for this address; give all nodes the same"
                        + " secret(...), and each the address that others know it by"),
        REPLAYED_DATAGRAM("datagram", "it came before, or too late"),
        REFUSED_DATAGRAM("datagram", "this node does not accept its sender"),
        MALFORMED_CONNECTION(
                "connection",
                "if it is a node of this cluster, check its address, tls(...), and any proxy or sidecar in between"),
        SILENT_CONNECTION(
                "connection",
                "the usual causes are a port scan, an overloaded node, and a proxy or sidecar in between"),
        REFUSED_CONNECTION("connection", "it was told so"),
        EXCESS_CONNECTION("connection", "raise inboundConnectionsMax or find out who holds them"),
        FORBIDDEN_MESSAGE("message", "if that node is to vote, give it a voter's certificate or correct voters(...)");

        private final String what;
        private final String text;

        Reason(String what, String text) {
            this.what = what;
            this.text = text;
        }

        /** The name of its count. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record Tally(AtomicLong count, RateLimitedLog warnings) {}

    Rejections(PeerId node, LongSupplier nanoTime) {
        this.node = node;
        for (Reason reason : Reason.values()) {
            tallies.put(reason, new Tally(new AtomicLong(), new RateLimitedLog(nanoTime)));
        }
    }

    /** @param detail what was wrong with this one; may be empty */
    void count(Reason reason, Object from, String detail) {
        Tally tally = tallies.get(reason);
        tally.count.incrementAndGet();
        tally.warnings.say(untold -> LOG.warn(
                "[{}] rejected a {} from {}: {}{}; {} of this kind since this was last said",
                node,
                reason.what,
                from,
                detail.isEmpty() ? "" : detail + "; ",
                reason.text,
                untold));
    }

    /** How many of each kind there were; kinds that never were are left out. */
    Map<String, Long> counts() {
        Map<String, Long> counts = new TreeMap<>();
        tallies.forEach((reason, tally) -> {
            if (tally.count.get() > 0) {
                counts.put(reason.label(), tally.count.get());
            }
        });
        return counts;
    }
}
