package dev.confab.internal.node;

import dev.confab.internal.concurrent.DetachedThreads;
import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.local.NodeOptions;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.text.Log;
import dev.confab.runtime.Connection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Loads and links the code of a write before the application's first one, by writing to a {@link ScratchStore} in the background. It
 * runs once for all nodes of a JVM. It begins when a node has started, so that it does not compete with {@code awaitReady}. Confined
 * to the node loop, but for {@link #whenOver}.
 */
final class WarmUp implements Steppable {

    /** One creates the namespace, one adds a key, one replaces a value. Compiling the code would take hundreds of puts. */
    private static final int PUTS = 3;

    private static final Log log = Log.of(WarmUp.class);
    private static final AtomicBoolean IS_DUE_IN_JVM = new AtomicBoolean(true);

    private final AtomicBoolean isDue;
    private final boolean hasCopy;
    private final Supplier<Connection> connection;
    private final Executor background;
    private volatile CompletableFuture<Void> over = CompletableFuture.completedFuture(null);

    WarmUp(AtomicBoolean isDue, boolean hasCopy, Supplier<Connection> connection, Executor background) {
        this.isDue = isDue;
        this.hasCopy = hasCopy;
        this.connection = connection;
        this.background = background;
    }

    /** Skips the command line, which ends too soon to gain, and nodes without a port, which are usually part of a test. */
    static WarmUp of(NodeOptions options, Replica replica, Supplier<Connection> connection) {
        boolean isWanted = options.listen() != null && options.nodeMetadata().isApplication();
        boolean hasCopy = replica.state().revision() > 0;
        return new WarmUp(isWanted ? IS_DUE_IN_JVM : new AtomicBoolean(), hasCopy, connection, WarmUp::startThread);
    }

    private static void startThread(Runnable task) {
        DetachedThreads.factory(run -> new Thread(null, run, "confab-warm-up", 0, false))
                .newThread(task)
                .start();
    }

    @Override
    public void onTick() {
        if (isDue.get() && hasStarted() && isDue.getAndSet(false)) {
            over = CompletableFuture.runAsync(WarmUp::run, background);
        }
    }

    @Override
    public long nanosUntilDue() {
        return NEVER;
    }

    /**
     * Completes when the warm-up that this node began has ended. Closing waits for it: a container closes the application's class loader
     * next, and a warm-up that cannot load its classes would log errors and hang. Thread-safe.
     */
    CompletableFuture<Void> whenOver() {
        return over;
    }

    /** A node with a copy on its disk serves at once, but {@code awaitReady} waits for a live view. */
    private boolean hasStarted() {
        Connection now = connection.get();
        return now == Connection.READY || (now == Connection.DEGRADED && !hasCopy);
    }

    private static void run() {
        try (ScratchStore store = new ScratchStore()) {
            store.found();
            for (int i = 0; i < PUTS; i++) {
                store.put("key." + i % 2, "value " + i);
            }
        } catch (RuntimeException e) {
            log.debug("the warm-up failed; the first writes take longer", e);
        }
    }
}
