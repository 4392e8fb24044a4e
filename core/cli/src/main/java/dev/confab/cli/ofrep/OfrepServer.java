package dev.confab.cli.ofrep;

import dev.confab.cli.ListenAddress;
import dev.confab.gossip.wire.Address;
import dev.confab.internal.http.HttpLimits;
import dev.confab.internal.http.HttpListener;
import dev.confab.internal.http.Workers;
import dev.confab.internal.node.Instance;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/** The open port, with its threads and its flags. Thread-safe. */
public final class OfrepServer implements AutoCloseable {
    private static final Log log = Log.of(OfrepServer.class);
    private static final String NAME = "confab-ofrep";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Longer than the minute after which most proxies close a connection, so that they never send on one that is closing. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(100);

    private static final HttpLimits LIMITS =
            new HttpLimits(TIMEOUT, IDLE_TIMEOUT, TIMEOUT, OfrepHandler.REQUESTS_MAX, OfrepHandler.REQUESTS_MAX);

    private final ServedFlags flags;
    private final HttpListener listener;
    private final Workers workers = new Workers(NAME, 2, OfrepHandler.REQUESTS_MAX);
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, task -> new Thread(task, NAME + "-timer"));

    /**
     * Opens the port. The instance must have values, or callers would be told that there are no flags.
     *
     * @throws UncheckedIOException if the port cannot be taken
     */
    public OfrepServer(Instance instance, LayeredView view, OfrepOptions options) {
        this.flags = new ServedFlags(instance.reads().settings(), view, options.flags());
        flags.update();
        timer.setRemoveOnCancelPolicy(true);
        this.listener = bind(options.address());
        listener.serve(
                new OfrepHandler(new Evaluations(flags), options.origins(), workers, timer),
                instance.threads().supervisor().watch("the OFREP port"));
        logStart(new Address(options.address().host(), port()), options.flags());
    }

    private static HttpListener bind(Address address) {
        try {
            return HttpListener.bind(NAME, address, LIMITS, null);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "OFREP cannot listen on " + address + ": " + e.getMessage()
                            + "; give --ofrep a free port on an address of this machine",
                    e);
        }
    }

    private static void logStart(Address address, FlagSelection selection) {
        log.info("serves the flags {} by OFREP at http://{}", selection.patterns(), address);
        if (!ListenAddress.isLoopback(address.toString())) {
            log.warn(
                    "OFREP on {} has no TLS and no token: whoever reaches it can read those flags for any id."
                            + " For the internet, put a proxy in front",
                    address);
        }
    }

    int port() {
        return listener.port();
    }

    /** Binds new flags, so that they count as read. Call it after each change. */
    public void update() {
        flags.update();
    }

    @Override
    public void close() {
        listener.closeAfterAnswers();
        workers.close();
        timer.shutdownNow();
    }
}
