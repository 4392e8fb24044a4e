package dev.confab.internal.gossip.transport;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Ends a connection whose other side has fallen silent. TCP alone would keep it for a quarter of an hour, and after a healed
 * partition would wait up to two minutes before it tries again. Counts ticks rather than time: a node that was stopped itself
 * must not blame its peers. Confined to the transport thread.
 *
 * <p>Any byte is a sign of life, so a connection with requests and replies needs no keep-alive frames. Peers of the previous release use the same
 * timeouts, so pings and pongs must not become rarer.
 */
abstract sealed class KeepAlive extends ChannelDuplexHandler {

    /** {@link TransportOptions#silenceMax} in ticks. */
    static final int SILENCE_TICKS = 4;

    private final Timer timer;

    private KeepAlive(Timer timer) {
        this.timer = timer;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        timer.connections.put(this, context);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        timer.connections.remove(this);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        onRead();
        context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        onWrite();
        context.write(message, promise);
    }

    abstract void onRead();

    abstract void onWrite();

    abstract void onTick(ChannelHandlerContext context);

    final void timeOut(ChannelHandlerContext context, int ticks) {
        long millis = TimeUnit.NANOSECONDS.toMillis(ticks * timer.tickNanos);
        context.fireExceptionCaught(new IOException("nothing was heard for " + millis + " ms"));
        var unused = context.close(); // an Error may have kept the handlers from it
        timer.connections.remove(this);
    }

    /** Expects to hear something after each write. Pings if that is overdue, or if the connection is idle. */
    static final class OfDialer extends KeepAlive {

        private static final int IDLE_TICKS = 2 * SILENCE_TICKS;

        private boolean isWaiting;
        private int waitedTicks;

        /** Since the last write, not the last read: the listener counts what it hears. */
        private int idleTicks;

        OfDialer(Timer timer) {
            super(timer);
        }

        @Override
        void onRead() {
            isWaiting = false;
            waitedTicks = 0;
        }

        @Override
        void onWrite() {
            isWaiting = true;
            idleTicks = 0;
        }

        @Override
        void onTick(ChannelHandlerContext context) {
            idleTicks++;
            if (isWaiting && ++waitedTicks > SILENCE_TICKS) {
                timeOut(context, SILENCE_TICKS);
            } else if (waitedTicks > OfListener.PONG_TICKS || idleTicks >= IDLE_TICKS) {
                context.channel().writeAndFlush(new Frame.Ping());
            }
        }
    }

    /**
     * Confirms with one pong all reads that no reply has followed: one-way messages, and a large frame on a slow link, behind which
     * a ping would wait. More patient, so that it is the dialer who decides as a rule.
     */
    static final class OfListener extends KeepAlive {

        private static final int PONG_TICKS = 2;
        private static final int SILENT_TICKS_MAX = 3 * SILENCE_TICKS;

        private boolean isPongOwed;
        private int owedTicks;
        private int silentTicks;

        OfListener(Timer timer) {
            super(timer);
        }

        @Override
        void onRead() {
            isPongOwed = true;
            silentTicks = 0;
        }

        @Override
        void onWrite() {
            isPongOwed = false;
            owedTicks = 0;
        }

        @Override
        void onTick(ChannelHandlerContext context) {
            if (++silentTicks > SILENT_TICKS_MAX) {
                timeOut(context, SILENT_TICKS_MAX);
            } else if (isPongOwed && ++owedTicks >= PONG_TICKS) {
                context.channel().writeAndFlush(new Frame.Pong());
            }
        }
    }

    /** Passes the tick of the transport to all connections, so that its thread wakes once however many there are. */
    static final class Timer {

        private final long tickNanos;
        private final Map<KeepAlive, ChannelHandlerContext> connections =
                new ConcurrentHashMap<>(); // a tick may remove some

        Timer(Duration silenceMax) {
            this.tickNanos = Math.max(1, silenceMax.toNanos() / KeepAlive.SILENCE_TICKS);
        }

        long tickNanos() {
            return tickNanos;
        }

        void tick() {
            connections.forEach(KeepAlive::onTick);
        }
    }
}
