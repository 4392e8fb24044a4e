package dev.confab.upgrade;

import dev.confab.ConfigMap;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts 1, 2, 3 … into a key of its own, each when the last one was acknowledged. So value and version of the key tell whether a
 * write was lost or applied twice. Thread-safe.
 */
final class SteadyWriter {

    private static final Logger log = LoggerFactory.getLogger(SteadyWriter.class);
    private static final long SHORT_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LONG_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ConfigMap map;
    private final String key;
    private final Thread thread = new Thread(this::run, "writer");
    private volatile boolean isStopping;
    private volatile boolean isBusy = true;
    private volatile OptionalLong timedSinceNanos = OptionalLong.of(System.nanoTime());
    private volatile long acknowledged;
    private volatile long longestNanos;
    private volatile String failure = "";

    private SteadyWriter(ConfigMap map, String key) {
        this.map = map;
        this.key = key;
        thread.setDaemon(true);
    }

    static SteadyWriter start(ConfigMap map, String key) {
        SteadyWriter writer = new SteadyWriter(map, key);
        writer.thread.start();
        return writer;
    }

    private void run() {
        try {
            for (long next = 1; !isStopping; next++) {
                long begin = System.nanoTime();
                map.put(key, Long.toString(next)).get(1, TimeUnit.MINUTES);
                acknowledged = next;
                timedSinceNanos.ifPresent(since -> noteWait(System.nanoTime() - Math.max(begin, since)));
                LockSupport.parkNanos(isBusy ? SHORT_PAUSE_NANOS : LONG_PAUSE_NANOS);
            }
        } catch (Exception e) {
            failure = e.toString();
        }
    }

    /** The log of the node says around a long wait what it waited for. */
    private void noteWait(long nanos) {
        if (nanos > longestNanos) {
            longestNanos = nanos;
            log.info("{} waited for {} ms", key, TimeUnit.NANOSECONDS.toMillis(nanos));
        }
    }

    /** Sets whether it writes often or seldom, and ends the present pause. */
    void setBusy(boolean busy) {
        isBusy = busy;
        LockSupport.unpark(thread);
    }

    /** Sets whether its waits count from now on. */
    void setTimed(boolean isTimed) {
        timedSinceNanos = isTimed ? OptionalLong.of(System.nanoTime()) : OptionalLong.empty();
    }

    long acknowledged() {
        return acknowledged;
    }

    /** Ends it; returns how many writes were acknowledged, the longest wait for one in milliseconds, and what failed. */
    String stop() throws InterruptedException {
        isStopping = true;
        LockSupport.unpark(thread);
        thread.join();
        return acknowledged + " " + TimeUnit.NANOSECONDS.toMillis(longestNanos) + " " + failure;
    }
}
