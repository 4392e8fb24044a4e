package dev.confab.internal.settings;

import dev.confab.internal.text.Log;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a node keeps up to date: those that somebody refers to, and of too many of them those that were made, or read
 * after a rest, last. Thread-safe; code of the application runs without the lock.
 */
final class ActiveSettings {

    /** How many settings of one key, or prefix, are so many that they are probably made again for each use. */
    static final int MANY = 1_000;

    /** For how many keys that is said. */
    private static final int WARNINGS_MAX = 100;

    /** How many are asked in vain whether they can rest, before one more than allowed is kept: others listen to them. */
    private static final int ASKED_MAX = 32;

    private static final Log log = Log.of(ActiveSettings.class);

    private final String node;
    private final int max;
    private final ReferenceQueue<SettingUpdater<?>> gone = new ReferenceQueue<>();
    private final Set<SettingUpdater.Handle<?>> oldestFirst = new LinkedHashSet<>(); // guarded by this, as the next two
    private final Map<String, Integer> counts = new HashMap<>();
    private final Set<String> warned = new HashSet<>();
    private final AtomicBoolean hasRemoved = new AtomicBoolean();

    ActiveSettings(String node, int max) {
        this.node = node;
        this.max = max;
    }

    /** Where references to keepers come whose settings nobody refers to any more. */
    ReferenceQueue<SettingUpdater<?>> gone() {
        return gone;
    }

    /** Keeps one more, and lets the oldest rest for it if there is no room. */
    void add(SettingUpdater<?> updater) {
        forgetGone();
        if (put(updater.handle())) {
            log.warn(
                    "[{}] there are {} settings of {}, and a node keeps {} up to date; make it once and keep it, or close it",
                    node,
                    MANY,
                    updater.handle().name(),
                    max);
        }
        for (int asked = 0; asked < ASKED_MAX; asked++) {
            SettingUpdater.Handle<?> oldest = takeOldestIfFull();
            if (oldest == null) {
                return;
            }
            SettingUpdater<?> one = oldest.get();
            if (one != null && !one.rest()) {
                put(oldest);
            }
        }
    }

    /** Forgets one that rests, or that nobody refers to any more. */
    void remove(SettingUpdater.Handle<?> handle) {
        take(handle);
        handle.forget();
        hasRemoved.set(true);
    }

    /** Whether any was removed since the last call. */
    boolean takeHasRemoved() {
        return hasRemoved.getAndSet(false);
    }

    /** Forgets those that nobody refers to any more. */
    void forgetGone() {
        for (Reference<?> next = gone.poll(); next != null; next = gone.poll()) {
            remove((SettingUpdater.Handle<?>) next);
        }
    }

    /** As {@link #forgetGone()}, but on that executor: the node loop must not wait for the locks. */
    void forgetGone(Executor executor) {
        if (gone.poll() instanceof SettingUpdater.Handle<?> first) {
            executor.execute(() -> {
                remove(first);
                forgetGone();
            });
        }
    }

    synchronized int size() {
        return oldestFirst.size();
    }

    /** Returns whether somebody should hear how many there are of that name. */
    private synchronized boolean put(SettingUpdater.Handle<?> handle) {
        return oldestFirst.add(handle)
                && counts.merge(handle.name(), 1, Integer::sum) == MANY
                && warned.size() < WARNINGS_MAX
                && warned.add(handle.name());
    }

    private synchronized void take(SettingUpdater.Handle<?> handle) {
        if (oldestFirst.remove(handle)) {
            counts.computeIfPresent(handle.name(), (name, count) -> count == 1 ? null : count - 1);
        }
    }

    private synchronized SettingUpdater.@Nullable Handle<?> takeOldestIfFull() {
        if (oldestFirst.size() <= max) {
            return null;
        }
        SettingUpdater.Handle<?> oldest = oldestFirst.iterator().next();
        take(oldest);
        return oldest;
    }
}
