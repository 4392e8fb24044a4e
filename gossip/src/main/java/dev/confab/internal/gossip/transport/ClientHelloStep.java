package dev.confab.internal.gossip.transport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * Keeps the TLS of a dialled connection from starting until the {@link HandshakeQueue} has made its first message. That generates key
 * pairs, and is no delegated task: Netty would do it on the transport thread, for all peers at once after a partition.
 */
final class ClientHelloStep extends ChannelInboundHandlerAdapter {

    private final SSLEngine engine;
    private final Executor steps;

    ClientHelloStep(SSLEngine engine, Executor steps) {
        this.engine = engine;
        this.steps = steps;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        steps.execute(() -> begin(context));
    }

    private void begin(ChannelHandlerContext context) {
        try {
            engine.beginHandshake();
            context.executor().execute(() -> proceed(context));
        } catch (SSLException | RuntimeException e) {
            if (context.channel().isOpen()) { // or the engine and the loop may have been closed meanwhile
                context.fireExceptionCaught(e);
            }
        }
    }

    private void proceed(ChannelHandlerContext context) {
        if (context.channel().isActive()) {
            context.fireChannelActive();
            context.pipeline().remove(this);
        }
    }
}
