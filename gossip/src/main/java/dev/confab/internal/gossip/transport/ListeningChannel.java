package dev.confab.internal.gossip.transport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A TCP port that stays bound if an accept fails. Netty's closes after an {@code Error}, and peers take a refusal for a stopped node. */
public final class ListeningChannel extends NioServerSocketChannel {

    private static final long PAUSE_MILLIS = 100;

    public ListeningChannel(Consumer<Throwable> onFailure) {
        pipeline().addLast(new ChannelInboundHandlerAdapter() {
            // Netty stops accepting if it cannot set a connection up, and without heap it also loses its timer to
            // resume.
            @Override
            public void channelReadComplete(ChannelHandlerContext context) {
                config().setAutoRead(true);
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
                if (failure instanceof IOException) { // without a descriptor, the next accept would fail at once
                    Runnable resume = () -> config().setAutoRead(true);
                    var unused = eventLoop().schedule(resume, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
                    config().setAutoRead(false);
                }
                onFailure.accept(failure);
            }
        });
    }

    @Override
    protected boolean closeOnReadError(Throwable cause) {
        return !isOpen();
    }
}
