package dev.confab.internal.gossip;

import dev.confab.gossip.wire.Address;
import dev.confab.internal.gossip.transport.Hello;
import dev.confab.internal.gossip.transport.Transport;
import dev.confab.internal.gossip.transport.TransportException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the protocols hear and say: messages come in decoded, on the node loop, and go out by the transport, until this node
 * falls silent. Confined to the node loop, but for {@link #hear} and {@link #run}.
 */
final class GossipMessenger {

    private final Transport transport;
    private final NodeLoop loop;
    private final Steppable gossip;
    private final LongSupplier nanoTime;
    private final BiConsumer<Address, String> onRefused;
    private boolean isSilent;

    GossipMessenger(
            Transport transport,
            NodeLoop loop,
            Steppable gossip,
            LongSupplier nanoTime,
            BiConsumer<Address, String> onRefused) {
        this.transport = transport;
        this.loop = loop;
        this.gossip = gossip;
        this.nanoTime = nanoTime;
        this.onRefused = onRefused;
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }

    /** For all but sending and receiving, which go through this class. Thread-safe. */
    Transport transport() {
        return transport;
    }

    /** Runs that on the node loop. Thread-safe. */
    void run(Runnable task) {
        loop.execute(task);
    }

    /** Hears messages of that subject. What cannot be decoded is dropped, and the transport says so in the log. */
    <M> void hear(String subject, Function<byte[], M> decoder, BiConsumer<Hello, M> handler) {
        hear(subject, decoder, message -> false, handler);
    }

    /** Hears messages of that subject; a routine one only reschedules gossip. */
    <M> void hear(String subject, Function<byte[], M> decoder, Predicate<M> isRoutine, BiConsumer<Hello, M> handler) {
        transport.onMessage(subject, (from, payload) -> {
            M message = decoder.apply(payload);
            Runnable task = () -> handler.accept(from, message);
            if (isRoutine.test(message)) {
                loop.executeFor(gossip, task);
            } else {
                loop.execute(task);
            }
        });
    }

    /** From here on nothing is sent any more. */
    void fallSilent() {
        isSilent = true;
    }

    boolean isSilent() {
        return isSilent;
    }

    CompletableFuture<Void> send(Address to, String subject, byte[] payload) {
        return isSilent ? CompletableFuture.completedFuture(null) : transport.send(to, subject, payload);
    }

    /** As {@link #send}; {@code onRefused} is called if that node refuses to talk to this one. */
    CompletableFuture<Void> sendTellingRefusal(Address to, String subject, byte[] payload) {
        return send(to, subject, payload).whenComplete((sent, failure) -> tellIfRefused(to, failure));
    }

    /** Returns whether it is on its way; a transport without datagrams, or to that address, sends none. */
    boolean sendDatagram(Address to, String subject, byte[] payload) {
        return !isSilent && transport.sendDatagram(to, subject, payload);
    }

    private void tellIfRefused(Address by, @Nullable Throwable failure) {
        if (failure instanceof TransportException refusal && refusal.kind() == TransportException.Kind.REFUSED) {
            run(() -> onRefused.accept(by, String.valueOf(refusal.getMessage())));
        }
    }
}
