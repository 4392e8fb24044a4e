package dev.confab.internal.gossip.transport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * One timer for the {@link KeepAlive} of all connections, so that the transport thread wakes once per tick however many there are,
 * and not at all without one. Confined to the transport thread.
 */
final class KeepAliveTimer {

    private final EventExecutor loop;
    private final long tickNanos;
    private final Map<KeepAlive, ChannelHandlerContext> connections =
            new ConcurrentHashMap<>(); // a tick may remove some
    private boolean isScheduled;

    KeepAliveTimer(EventExecutor loop, Duration silenceMax) {
        this.loop = loop;
        this.tickNanos = Math.max(1, silenceMax.toNanos() / KeepAlive.SILENCE_TICKS);
    }

    void add(KeepAlive keepAlive, ChannelHandlerContext context) {
        connections.put(keepAlive, context);
        schedule();
    }

    void remove(KeepAlive keepAlive) {
        connections.remove(keepAlive);
    }

    long millis(int ticks) {
        return TimeUnit.NANOSECONDS.toMillis(ticks * tickNanos);
    }

    private void schedule() {
        if (!isScheduled && !connections.isEmpty()) {
            isScheduled = true;
            loop.schedule(this::tick, tickNanos, TimeUnit.NANOSECONDS);
        }
    }

    private void tick() {
        isScheduled = false;
        schedule();
        connections.forEach(KeepAlive::onTick);
    }
}
