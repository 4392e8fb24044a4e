package dev.confab.internal.node;

import dev.confab.internal.local.ReadPath;
import dev.confab.internal.local.Readiness;
import dev.confab.internal.replica.Hider;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.settings.HigherLayers;
import dev.confab.internal.state.State;
import dev.confab.internal.text.Log;
import dev.confab.internal.usage.HiddenKeys;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;

/** Logs once which stored keys a program's overrides hide, as soon as the node has its values. Thread-safe. */
public final class OverrideLog {

    /** A program that makes overrides for each request must not fill the log. */
    static final int LINES_MAX = 16;

    private static final Log LOG = Log.of(OverrideLog.class);

    private final ReadPath reads;
    private final Readiness readiness;
    private final Executor executor;
    private final Set<Layers> known = new HashSet<>(); // guarded by this

    public OverrideLog(ReadPath reads, Readiness readiness, Executor executor) {
        this.reads = reads;
        this.readiness = readiness;
        this.executor = executor;
    }

    public synchronized void add(Layers layers) {
        if (known.size() < LINES_MAX && known.add(layers)) {
            readiness.whenReady(() -> log(layers), executor);
        }
    }

    private void log(Layers layers) {
        State state = reads.readableState().state();
        Map<String, Hider> hiders = new HashMap<>();
        for (String namespace : layers.namespaces()) {
            HigherLayers.hiders(
                            List.of(layers),
                            state,
                            namespace,
                            state.namespace(namespace).keys())
                    .forEach(hiders::putIfAbsent);
        }
        HiddenKeys.log(LOG, hiders);
    }
}
