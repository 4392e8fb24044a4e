package dev.confab.internal.gossip.transport;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.gossip.transport.TransportException.Kind;
import dev.confab.internal.text.Log;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The transport of a node without a port, with one thread, {@code confab-<node>-io}. It reaches only itself; tests extend it to
 * connect several. Each message looks for its target anew, so
 * nothing ever queues for a node that is not there. Thread-safe.
 */
public class InMemoryTransport implements Transport {

    private static final Log LOG = Log.of(InMemoryTransport.class);

    private record Link(InMemoryTransport target, LocalDelivery delivery) {}

    private final TransportOptions options;
    private final Hello self;
    private final SubjectHandlers subjectHandlers;
    private final ScheduledThreadPoolExecutor thread;
    private final Map<Address, Link> links = new ConcurrentHashMap<>();
    private final Map<Address, ConnectionState> states = new ConcurrentHashMap<>();
    private final List<Consumer<OutboundConnectionEvent>> listeners = new CopyOnWriteArrayList<>();
    private volatile boolean isClosed;

    /** @param ports gives the port if the options name none */
    public InMemoryTransport(TransportOptions options, IntSupplier ports) {
        Address wanted = options.advertise().orElse(options.listen());
        Address address = wanted.port() == 0 ? new Address("memory", ports.getAsInt()) : wanted;
        this.options = options;
        this.self = new Hello(
                options.cluster(),
                options.node(),
                address,
                options.incarnation(),
                PeerIdentity.NONE,
                options.supportedRules());
        this.subjectHandlers = new SubjectHandlers(options, (peer, objection) -> {});
        this.thread = new ScheduledThreadPoolExecutor(
                1, task -> HostResolver.daemon(task, "confab-" + options.node() + "-io"));
        thread.setRemoveOnCancelPolicy(true);
    }

    Hello hello() {
        return self.with(options.peerIdentity().get());
    }

    @Nullable
    InMemoryTransport reach(Address to) {
        return to.equals(advertised()) ? this : null;
    }

    @Override
    public Address advertised() {
        return self.advertised();
    }

    @Override
    public void onMessage(String subject, MessageHandler handler) {
        subjectHandlers.onMessage(subject, handler);
    }

    @Override
    public void onRequest(String subject, RequestHandler handler) {
        subjectHandlers.onRequest(subject, handler);
    }

    @Override
    public CompletableFuture<Void> send(Address to, String subject, byte[] payload) {
        try {
            requireFits(new Frame.Message(subject, payload), subject, to);
            return delivery(to).send(subject, payload);
        } catch (TransportException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletableFuture<byte[]> request(Address to, String subject, byte[] payload, Duration deadline) {
        try {
            requireFits(new Frame.Request(0, subject, payload), subject, to);
            return delivery(to).request(subject, payload, deadline);
        } catch (TransportException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void requireFits(Frame frame, String subject, Address to) {
        Frame.requireSubject(subject);
        int max = options.limits().frameBytesMax();
        if (frame.length() > max) {
            throw notSent("frameBytesMax is " + max + ", the message to " + to + " needs " + frame.length());
        }
    }

    private synchronized LocalDelivery delivery(Address to) {
        if (isClosed) {
            throw notSent("the transport of " + self.node() + " is closed");
        }
        Link known = links.get(to);
        return known != null ? known.delivery : connect(to).delivery;
    }

    private Link connect(Address to) {
        InMemoryTransport target = reach(to);
        if (target == null || target.isClosed) {
            become(to, null, ConnectionState.RECONNECTING, "nobody listens there");
            throw notSent("cannot reach " + to + ": nobody listens there");
        }
        LocalDelivery delivery =
                new LocalDelivery(this::hello, target.subjectHandlers, target.thread, thread, options.limits());
        Link link = new Link(target, delivery);
        links.put(to, link);
        become(to, target.self, ConnectionState.CONNECTED, null);
        return link;
    }

    private static TransportException notSent(String message) {
        return new TransportException(Kind.NOT_SENT, message);
    }

    @Override
    public ConnectionState state(Address to) {
        return states.getOrDefault(to, ConnectionState.DISCONNECTED);
    }

    @Override
    public Runnable onStateChange(Consumer<OutboundConnectionEvent> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Without sockets to keep, each link begins anew with the next message. */
    @Override
    public void greetAgain() {
        links.keySet().forEach(to -> end(to, ConnectionState.RECONNECTING, "its identity has changed"));
    }

    @Override
    public void disconnect(Address to) {
        end(to, ConnectionState.DISCONNECTED, "disconnected from " + to);
    }

    void end(Address to, ConnectionState next, String reason) {
        Link link;
        synchronized (this) {
            link = links.remove(to);
            become(to, link == null ? null : link.target.self, next, reason);
        }
        if (link != null) {
            link.delivery.failAll("connection to " + to + " lost: " + reason);
        }
    }

    void become(Address to, @Nullable Hello peer, ConnectionState next, @Nullable String reason) {
        ConnectionState last = states.put(to, next);
        if (last != next && !thread.isShutdown()) {
            OutboundConnectionEvent event = new OutboundConnectionEvent(to, peer, next, reason, false);
            thread.execute(() -> listeners.forEach(listener -> tell(listener, event)));
        }
    }

    private void tell(Consumer<OutboundConnectionEvent> listener, OutboundConnectionEvent event) {
        try {
            listener.accept(event);
        } catch (RuntimeException | Error e) {
            LOG.warn("[{}] a listener failed on {}", self.node(), event, e);
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        List.copyOf(links.keySet())
                .forEach(to -> end(to, ConnectionState.DISCONNECTED, "the transport of " + self.node() + " is closed"));
        thread.shutdownNow();
    }
}
