package dev.confab.internal.gossip.transport;

import dev.confab.internal.gossip.wire.MalformedException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;

/**
 * The TLS of a connection whose handshake may wait long in a {@link HandshakeQueue}. While a step waits, {@link SslHandler} flushes
 * nothing, and keeps all that it reads. Confined to the channel's thread.
 */
final class QueuedSslHandler extends SslHandler {

    /** How much a peer may send while a step waits. Reading goes on, since only that shows that the peer has given up. */
    static final int UNREAD_BYTES_MAX = 64 * 1024;

    QueuedSslHandler(SSLEngine engine, Executor steps) {
        super(engine, steps);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        super.channelRead(context, message);
        if (actualReadableBytes() > UNREAD_BYTES_MAX) {
            context.fireExceptionCaught(
                    new MalformedException("it sent over " + UNREAD_BYTES_MAX + " bytes during the TLS handshake"));
            var unused = context.close();
        }
    }

    /** Netty would wait 3 s for its {@code close_notify} to be flushed, and then log a warning. A failed handshake still sends its alert. */
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) throws Exception {
        if (handshakeFuture().isDone()) {
            super.close(context, promise);
        } else {
            var unused = context.close(promise);
        }
    }
}
