package dev.confab.internal.node;

import dev.confab.gossip.Discovery;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Asks a {@link Discovery} every few seconds, on a thread that is there for nothing else, for it may block. Only a node with a
 * discovery has one. Thread-safe.
 */
final class DiscoveryPoller implements AutoCloseable {

    private static final Log log = Log.of(DiscoveryPoller.class);

    private final PeerId node;
    private final Discovery discovery;
    private final Consumer<List<Address>> onFound;
    private final ScheduledExecutorService thread;
    private boolean hasFailed;

    private DiscoveryPoller(PeerId node, Discovery discovery, Consumer<List<Address>> onFound) {
        this.node = node;
        this.discovery = discovery;
        this.onFound = onFound;
        this.thread = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread own = new Thread(task, "confab-" + node + "-discovery");
            own.setDaemon(true);
            return own;
        });
    }

    /** @param onFound called on the poller's thread */
    static DiscoveryPoller start(
            PeerId node, Discovery discovery, long intervalMillis, Consumer<List<Address>> onFound) {
        DiscoveryPoller discoveryPoller = new DiscoveryPoller(node, discovery, onFound);
        discoveryPoller.thread.scheduleWithFixedDelay(discoveryPoller::look, 0, intervalMillis, TimeUnit.MILLISECONDS);
        return discoveryPoller;
    }

    /** An application's code, which may throw anything; a failure is logged once until it works again. */
    private void look() {
        try {
            onFound.accept(List.copyOf(discovery.find()));
            hasFailed = false;
        } catch (IOException | RuntimeException | Error e) { // an Error would end the schedule without a word
            if (!hasFailed) {
                log.warn(
                        "[{}] the discovery of other nodes fails, what it found before stays, and it is asked again: {};"
                                + " check its names and its resolver",
                        node,
                        e.toString());
            }
            hasFailed = true;
        }
    }

    /** A look under way is interrupted, and its thread is a daemon. Idempotent. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
