package dev.confab.internal.api;

import dev.confab.Confab;
import dev.confab.gossip.wire.Address;
import dev.confab.internal.api.caller.FileTokens;
import dev.confab.internal.api.queue.AnswerBudget;
import dev.confab.internal.concurrent.DetachedThreads;
import dev.confab.internal.frontend.ApiOptions;
import dev.confab.internal.gossip.transport.tls.ServerCertificate;
import dev.confab.internal.http.HttpHandler;
import dev.confab.internal.http.HttpLimits;
import dev.confab.internal.http.HttpListener;
import dev.confab.internal.node.Node;
import dev.confab.internal.supervision.Poller;
import dev.confab.internal.supervision.Vitals;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The HTTP API of one node. Thread-safe. */
public final class ApiServer implements AutoCloseable {
    private static final Log log = Log.of(ApiServer.class);
    private static final String NAME = "confab-http-api";
    private static final Duration FILES_INTERVAL = Duration.ofSeconds(1);

    /** A connection stays open longer than load balancers keep theirs, and an answer may take longer than the longest wait. The {@link AnswerBudget} bounds unread answers. */
    private static final HttpLimits LIMITS = new HttpLimits(
            Duration.ofSeconds(10),
            Duration.ofMinutes(11),
            Waits.TIME_MAX.plusMinutes(3),
            2_048,
            Waits.WAITS_MAX,
            Long.MAX_VALUE);

    private final ApiOptions options;
    private final FileTokens tokens;
    private final @Nullable ServerCertificate certificate;
    private final HttpListener listener;
    private volatile @Nullable Thread filePoller;
    private volatile @Nullable Operations operations;

    private ApiServer(ApiOptions options) throws IOException {
        ApiOptions.TlsFiles tls = options.tls();
        ServerCertificate read = tls == null ? null : new ServerCertificate(tls.certificate(), tls.key());
        this.options = options;
        this.tokens = new FileTokens(options.tokens(), options.clientsFile());
        this.certificate = read;
        this.listener = HttpListener.bind(NAME, options.address(), LIMITS, read == null ? null : read::engine);
    }

    /**
     * Reads the files and takes the port; requests wait until {@link #serve}.
     *
     * @throws UncheckedIOException if the port is in use, or the address is not one of this machine
     */
    public static ApiServer listen(ApiOptions options) {
        try {
            return new ApiServer(options);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the HTTP API cannot listen on " + options.address() + ": " + e.getMessage()
                            + "; give httpApi(...) a free port on an address of this machine",
                    e);
        }
    }

    /** Answers requests from now on. */
    public void serve(Confab confab, Node node) {
        node.nodeHealth().api().watch(certificate, tokens::faults, tokens::within);
        Operations served = new Operations(confab, node, Waits.WAITS_MAX, AnswerBudget.ofHeap(), Approvals.of(options));
        operations = served;
        HttpHandler api = new Authenticator(confab, node, tokens, served);
        ApiOptions.Console console = options.console();
        Vitals vitals = node.threads().supervisor().watch("the HTTP API");
        listener.serve(new Balancing(node, console == null ? api : new ConsoleFiles(console, api)), vitals);
        Thread poller = DetachedThreads.factory(task -> new Thread(null, task, NAME + "-files", 0, false))
                .newThread(() -> Poller.repeat(vitals, () -> FILES_INTERVAL, this::readFiles));
        filePoller = poller;
        poller.start();
        log.info(
                "[{}] serves the HTTP API at {}://{}",
                node.cluster().self().id(),
                certificate == null ? "http" : "https",
                new Address(options.address().host(), listener.port()));
    }

    /** They are polled, because file events miss the symbolic links that Kubernetes swaps. */
    private void readFiles() {
        tokens.readAgain();
        if (certificate != null) {
            certificate.renew();
        }
    }

    /** Ends the waits, lets the requests under way finish for a moment, and frees the port. Idempotent. */
    @Override
    public void close() {
        Operations served = operations;
        try {
            if (served != null) {
                served.close();
            }
        } finally { // ending the waits needs a thread
            listener.closeAfterAnswers();
            Optional.ofNullable(filePoller).ifPresent(Thread::interrupt);
        }
    }
}
