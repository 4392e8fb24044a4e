package dev.confab;

import dev.confab.internal.concurrent.CallbackThreads;
import dev.confab.internal.concurrent.DetachedThreads;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.text.Log;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Closes a node once. A node with {@code founders} must hand over its vote before its process ends, so it has a shutdown hook, and a second
 * caller waits for the first: the JVM halts as soon as the last hook returns. Thread-safe.
 */
final class Closer {

    private static final Log log = Log.of(Closer.class);

    private final NodeOptions options;
    private final Runnable closeParts;
    private final AtomicBoolean hasBegun = new AtomicBoolean();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable Thread hook;

    Closer(NodeOptions options, Runnable closeParts) {
        this.options = options;
        this.closeParts = closeParts;
    }

    /** Closes the node when the JVM shuts down, as it does on SIGTERM. */
    void closeOnShutdown() {
        String name = "confab-" + options.node() + "-shutdown";
        Thread thread = DetachedThreads.factory(task -> new Thread(null, task, name, 0, false))
                .newThread(this::onShutdown);
        hook = thread;
        try {
            Runtime.getRuntime().addShutdownHook(thread);
        } catch (IllegalStateException e) {
            close(); // the shutdown began during the start
        }
    }

    void close() {
        if (hasBegun.compareAndSet(false, true)) {
            try {
                closeParts.run();
            } finally {
                closed.countDown();
                removeHook();
            }
        } else if (options.isReplaceable() && !CallbackThreads.isCurrent()) { // the first caller waits for callbacks
            awaitClosed();
        }
    }

    private void onShutdown() {
        if (!hasBegun.get()) {
            log.info(
                    "[{}] closes because the JVM shuts down; reads go on. An application that still writes during its"
                            + " shutdown sets withoutShutdownHook() and closes the node itself",
                    options.node());
        }
        close();
    }

    private void awaitClosed() {
        try {
            if (!closed.await(options.closeWithin().toNanos(), TimeUnit.NANOSECONDS)) {
                log.warn("[{}] is still closing after {}", options.node(), options.closeWithin());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void removeHook() {
        Thread thread = hook;
        try {
            if (thread != null) {
                Runtime.getRuntime().removeShutdownHook(thread);
            }
        } catch (IllegalStateException e) {
            // the JVM shuts down, and the hook ends by itself
        }
    }
}
