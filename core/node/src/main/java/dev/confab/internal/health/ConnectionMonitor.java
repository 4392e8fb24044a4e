package dev.confab.internal.health;

import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.watch.ListenerRegistry;
import dev.confab.runtime.Connection;
import dev.confab.runtime.ConnectionEvent;
import dev.confab.runtime.ConnectionListener;
import dev.confab.watch.Subscription;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Looks now and then how the node stands to its cluster, and tells who wants to know. Thread-safe. */
public final class ConnectionMonitor {

    /** How long no other node must be heard before this one is isolated: each is heard about once a second. */
    static final Duration SILENCE = Duration.ofSeconds(5);

    private final ConnectionStates states = new ConnectionStates();
    private final ListenerRegistry<ConnectionEvent> listenerRegistry;
    private final LongSupplier nanoTime;
    private Optional<ConnectionEvent> untold = Optional.empty(); // stays if an Error cuts the telling short
    private long heardNanos;

    public ConnectionMonitor(String node, Executor listeners, LongSupplier nanoTime) {
        this.listenerRegistry = new ListenerRegistry<>(node, "the connection", listeners);
        this.nanoTime = nanoTime;
        this.heardNanos = nanoTime.getAsLong();
    }

    /** Takes no lock, which a stalled loop might hold. */
    Connection now() {
        return states.now();
    }

    /** Another node was heard. Returns whether that, or the age of its view, may change the state. */
    public synchronized boolean heard() {
        heardNanos = nanoTime.getAsLong();
        return !states.isSteadilyReady();
    }

    /** @param facts made from whether another node was heard lately */
    synchronized void onTick(Function<Boolean, ConnectionStates.Facts> facts) {
        long now = nanoTime.getAsLong();
        boolean hearsOthers = now - heardNanos < SILENCE.toNanos();
        untold = untold.isPresent() ? untold : states.step(facts.apply(hearsOthers), now);
        untold.ifPresent(listenerRegistry::tell);
        untold = Optional.empty();
    }

    /** How long from now the state cannot change if no other fact does than how long ago another node was heard. */
    synchronized long nanosUntilDue() {
        long now = nanoTime.getAsLong();
        long untilSilence = heardNanos + SILENCE.toNanos() - now;
        return Math.min(states.nanosUntilSettled(now), untilSilence > 0 ? untilSilence : Steppable.NEVER);
    }

    synchronized void close() {
        states.close().ifPresent(listenerRegistry::tell);
    }

    /** Tells that listener what changes from now on. */
    Subscription listen(ConnectionListener listener) {
        return listenerRegistry.add(listener::onConnection);
    }
}
