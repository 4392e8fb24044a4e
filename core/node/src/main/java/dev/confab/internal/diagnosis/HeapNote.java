package dev.confab.internal.diagnosis;

import dev.confab.history.HistoryOptions;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.state.State;
import dev.confab.internal.text.Log;
import java.util.Optional;

/** Compares the heap with the table in docs/guide/deploy.md#heap. */
public final class HeapNote {

    private static final Log log = Log.of(HeapNote.class);

    /** The classes' data, the buffers, the 16 MiB of recent commits, and room for the collector. */
    private static final long NODE_BYTES = 36L << 20;

    private static final long VOTE_BYTES = 20L << 20;

    /** What a node keeps besides the configuration. */
    enum Kind {
        WITH_DIRECTORY(VOTE_BYTES, 0.25),
        VOTER_IN_MEMORY(VOTE_BYTES, 1.5),
        FOLLOWER_IN_MEMORY(0, 1.5),
        ON_DEMAND(0, 0);

        private final long bytes;
        private final double historyShare;

        Kind(long bytes, double historyShare) {
            this.bytes = bytes;
            this.historyShare = historyShare;
        }

        static Kind of(NodeOptions options) {
            if (options.isFollowerInMemory()) {
                return options.fetchesHistoryOnDemand() ? ON_DEMAND : FOLLOWER_IN_MEMORY;
            }
            return options.dataDirectory() == null ? VOTER_IN_MEMORY : WITH_DIRECTORY;
        }
    }

    private HeapNote() {}

    /** A warning if what others write can fill the heap, and one option prevents that. */
    public static void log(NodeOptions options, State state) {
        Kind kind = Kind.of(options);
        of(state, options.history(), kind, Runtime.getRuntime().maxMemory()).ifPresent(note -> {
            if (kind == Kind.FOLLOWER_IN_MEMORY && options.history().isOn()) {
                log.warn("[{}] {}", options.node(), note);
            } else {
                log.info("[{}] {}", options.node(), note);
            }
        });
    }

    /** Returns advice if the heap is over an eighth too small: the JVM may report that much less than -Xmx. */
    static Optional<String> of(State state, HistoryOptions history, Kind kind, long heapBytes) {
        long bytes = NODE_BYTES + kind.bytes + 4 * state.bytes();
        for (String name : state.namespaceNames()) {
            bytes += 4096 + 100L * state.namespace(name).size();
        }
        double forHistory = history.isOn() ? history.bytesMax() * kind.historyShare : 0;
        long neededMib = mib(bytes + forHistory);
        String note = "the maximum heap is " + (heapBytes >> 20) + " MiB, less than this node may need; set -Xmx"
                + neededMib + "m or more";
        if (forHistory > 0 && kind == Kind.FOLLOWER_IN_MEMORY) {
            note += ", or set history.on-demand=true (in Java, historyOnDemand(true)): the node then needs "
                    + mib((double) bytes) + " MiB, but cannot read the distant past in an outage";
        } else if (forHistory > 0 && bytes < heapBytes) {
            note += ", or lower history.size on all nodes";
        }
        return (heapBytes >> 20) < neededMib * 7 / 8 ? Optional.of(note) : Optional.empty();
    }

    private static long mib(double bytes) {
        return (long) Math.ceil(bytes / (1 << 20));
    }
}
