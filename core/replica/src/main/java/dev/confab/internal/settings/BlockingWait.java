package dev.confab.internal.settings;

import dev.confab.internal.text.Log;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Blocks a thread at the {@link SettingBarrier}. Never use it on the node loop. Thread-safe. */
public final class BlockingWait {

    private static final Log log = Log.of(BlockingWait.class);

    private final String node;
    private final SettingBarrier barrier;

    BlockingWait(String node, SettingBarrier barrier) {
        this.node = node;
        this.barrier = barrier;
    }

    /** As {@link #await(Duration)}, for a caller without a timeout of its own. */
    public void await() {
        await(SettingBarrier.WAIT_MAX);
    }

    /**
     * Blocks until each setting shows all that can be read now or is late, or this node is closed. At the timeout it logs the settings that
     * are behind, and returns. An interrupt ends the wait, and stays set.
     */
    public void await(Duration atMost) {
        long revision = barrier.readableRevision();
        try {
            Duration bounded = Collections.min(List.of(atMost, SettingBarrier.WAIT_MAX));
            barrier.whenShown().get(bounded.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            // closed
        } catch (TimeoutException e) {
            List<Binding<?>> behind = barrier.behind(revision);
            if (!behind.isEmpty()) {
                log.warn(
                        "[{}] timed out waiting for {} of its settings, such as {}; they still have older values. Increase the timeout",
                        node,
                        behind.size(),
                        behind.get(0));
            }
        }
    }
}
