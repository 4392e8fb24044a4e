package dev.confab.internal.settings;

import dev.confab.internal.text.Log;
import dev.confab.model.ClosedException;
import dev.confab.replica.BoundExceededException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** How many listeners the settings of a node have. Holds these settings, so that who only listens is called. Thread-safe. */
final class SettingListeners {

    /** With how many listeners to one setting somebody has probably forgotten to close them. */
    private static final int MANY = 1_000;

    private static final Log log = Log.of(SettingListeners.class);

    private final String node;
    private final Executor executor;
    private final int max;
    private final Map<SettingUpdater<?>, Integer> counts = new ConcurrentHashMap<>(); // changed under the lock
    private int count; // guarded by this, as the next
    private boolean isClosed;

    SettingListeners(String node, Executor executor, int max) {
        this.node = node;
        this.executor = executor;
        this.max = max;
    }

    /**
     * One more listens to that setting.
     *
     * @return where listeners run
     * @throws BoundExceededException where there are too many
     */
    synchronized Executor add(SettingUpdater<?> updater) {
        if (isClosed) {
            throw new ClosedException("node " + node + " is closed and takes no more listeners; start another");
        }
        if (count >= max) {
            throw new BoundExceededException(
                    "settingListenersMax", max, count + 1L, "close the subscriptions that are done with");
        }
        count++;
        if (counts.merge(updater, 1, Integer::sum) == MANY) {
            log.warn(
                    "[{}] {} has {} listeners, and a node takes {}; close the subscriptions that are done with",
                    node,
                    updater,
                    MANY,
                    max);
        }
        return executor;
    }

    synchronized void remove(SettingUpdater<?> updater) {
        if (!isClosed) {
            count--;
            counts.computeIfPresent(updater, (same, listening) -> listening == 1 ? null : listening - 1);
        }
    }

    /** The settings that have listeners. */
    List<SettingUpdater<?>> settings() {
        return List.copyOf(counts.keySet());
    }

    /** Takes no more, and lets go of the settings. */
    synchronized void close() {
        isClosed = true;
        counts.clear();
    }
}
