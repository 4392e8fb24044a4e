package dev.confab.internal.node;

import dev.confab.history.HistoryOptions;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.state.State;
import dev.confab.internal.text.Log;
import java.util.Optional;

/** Compares the heap with the table in docs/guide/deploy.md#sizing. */
final class HeapNote {

    private static final Log log = Log.of(HeapNote.class);

    private HeapNote() {}

    static void log(NodeOptions options, State state) {
        of(
                        state,
                        options.history(),
                        options.dataDirectory() != null,
                        Runtime.getRuntime().maxMemory())
                .ifPresent(note -> log.info("[{}] {}", options.node(), note));
    }

    /** Returns advice if the heap is over an eighth too small: the JVM may report that much less than -Xmx. */
    static Optional<String> of(State state, HistoryOptions history, boolean hasDirectory, long heapBytes) {
        long bytes = (56L << 20) + 4 * state.bytes();
        for (String name : state.namespaceNames()) {
            bytes += 4096 + 100L * state.namespace(name).size();
        }
        double forHistory = history.isOn() ? history.bytesMax() * (hasDirectory ? 0.25 : 1.5) : 0;
        long neededMib = (long) Math.ceil((bytes + forHistory) / (1 << 20));
        boolean wouldLessHistoryHelp = history.isOn() && bytes < heapBytes;
        String note = "the maximum heap is " + (heapBytes >> 20) + " MiB, less than this node may need; set -Xmx"
                + neededMib + "m or more" + (wouldLessHistoryHelp ? ", or lower history.size on all nodes" : "");
        return (heapBytes >> 20) < neededMib * 7 / 8 ? Optional.of(note) : Optional.empty();
    }
}
