package dev.confab.internal.node;

import dev.confab.history.HistoryOptions;
import dev.confab.internal.state.State;
import java.util.Optional;

/** Compares the heap with the table in docs/guide/deploy.md#sizing. */
final class HeapNote {

    private HeapNote() {}

    /** Returns advice if the heap is over an eighth too small: the JVM may report that much less than -Xmx. */
    static Optional<String> of(State state, HistoryOptions history, boolean hasDirectory, long heapBytes) {
        long bytes = (56L << 20) + 4 * state.bytes();
        for (String name : state.namespaceNames()) {
            bytes += 4096 + 100L * state.namespace(name).size();
        }
        double forHistory = history.isOn() ? history.bytesMax() * (hasDirectory ? 0.25 : 1.5) : 0;
        long neededMib = (long) Math.ceil((bytes + forHistory) / (1 << 20));
        String note = "the maximum heap is " + (heapBytes >> 20) + " MiB, less than this node may need; set -Xmx"
                + neededMib + "m or more" + (history.isOn() ? ", or lower history.size on all nodes" : "");
        return (heapBytes >> 20) < neededMib * 7 / 8 ? Optional.of(note) : Optional.empty();
    }
}
