package dev.confab;

import dev.confab.internal.concurrent.CallbackThreads;
import dev.confab.internal.concurrent.DetachedThreads;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.local.NodeThreads;
import dev.confab.internal.text.Log;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Closes a node once. A node with {@code founders} must hand over its vote before its process ends, so it has a shutdown hook. If a node has one, a second
 * caller waits for the first: the JVM halts as soon as the last hook returns. Thread-safe.
 */
final class Closer {

    private static final Log log = Log.of(Closer.class);

    /** A task of the loop that has run for this long may never end. */
    private static final Duration SUSPICIOUS = Duration.ofMillis(500);

    private final NodeOptions options;
    private final NodeThreads threads;
    private final Runnable closeParts;
    private final AtomicBoolean hasBegun = new AtomicBoolean();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable Thread hook;

    Closer(NodeOptions options, NodeThreads threads, Runnable closeParts) {
        this.threads = threads;
        this.options = options;
        this.closeParts = closeParts;
    }

    /** Closes the node when the JVM shuts down, as it does on SIGTERM. Idempotent. */
    void closeOnShutdown() {
        if (hook != null) {
            return;
        }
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
                closeParts();
            } finally {
                closed.countDown();
                removeHook();
            }
        } else if ((options.isReplaceable() || hook != null) && !CallbackThreads.isCurrent()) {
            awaitClosed(); // not in a callback: the first caller waits for those
        }
    }

    /** A stalled thread may hold a lock that the close needs, such as the log's. So the caller then only waits, and logs nothing. */
    private void closeParts() {
        if (!mayBeStalled()) {
            closeParts.run();
            return;
        }
        try {
            threads.apart(closeParts).get(options.closeWithin().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // the close goes on when the stall ends
        }
    }

    /** A callback needs more than a suspicion, because a close on another thread waits for it. */
    private boolean mayBeStalled() {
        return threads.supervisor().hasStall()
                || (threads.loopBusyTime().compareTo(SUSPICIOUS) > 0 && !CallbackThreads.isCurrent());
    }

    private void onShutdown() {
        if (!hasBegun.get() && !mayBeStalled()) {
            log.info(
                    "[{}] closes because the JVM shuts down; reads go on. An application that still writes during its"
                            + " shutdown uses the builder, with withoutShutdownHook(), and closes the node itself",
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
