package dev.confab.internal.node;

import dev.confab.gossip.Discovery;
import dev.confab.gossip.wire.Address;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Asks a {@link Discovery} every few seconds, on a thread that is there for nothing else, for it may block. Only a node with a
 * discovery has one. Thread-safe.
 */
final class DiscoveryPoller implements AutoCloseable {

    private static final Log log = Log.of(DiscoveryPoller.class);

    private final PeerId node;
    private final Discovery discovery;
    private final Consumer<List<Address>> onFound;
    private final Consumer<String> onFailure;
    private final Supplier<Duration> interval;
    private final ScheduledExecutorService thread;
    private boolean hasFailed;

    private DiscoveryPoller(
            PeerId node,
            Discovery discovery,
            Supplier<Duration> interval,
            Consumer<List<Address>> onFound,
            Consumer<String> onFailure) {
        this.node = node;
        this.discovery = discovery;
        this.interval = interval;
        this.onFound = onFound;
        this.onFailure = onFailure;
        this.thread = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread own = new Thread(task, "confab-" + node + "-discovery");
            own.setDaemon(true);
            return own;
        });
    }

    /** The interval is asked for after each lookup. All three functions are called on the poller's thread. */
    static DiscoveryPoller start(
            PeerId node,
            Discovery discovery,
            Supplier<Duration> interval,
            Consumer<List<Address>> onFound,
            Consumer<String> onFailure) {
        DiscoveryPoller discoveryPoller = new DiscoveryPoller(node, discovery, interval, onFound, onFailure);
        discoveryPoller.lookAfter(Duration.ZERO);
        return discoveryPoller;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // look() handles every failure
    private void lookAfter(Duration delay) {
        try {
            thread.schedule(this::look, delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            log.debug("[{}] the discovery is closed", node);
        }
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
            onFailure.accept(e.toString());
        }
        lookAfter(interval.get());
    }

    /** A look under way is interrupted, and its thread is a daemon. Idempotent. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
