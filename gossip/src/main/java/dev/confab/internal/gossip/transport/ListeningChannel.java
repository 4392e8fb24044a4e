package dev.confab.internal.gossip.transport;

import dev.confab.internal.text.Log;
import dev.confab.internal.text.RateLimitedLog;
import dev.confab.internal.text.Shortage;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A TCP port that stays bound if an accept fails. Netty's closes after an {@code Error}, and peers take a refusal for a stopped node. */
public final class ListeningChannel extends NioServerSocketChannel {

    private static final Log LOG = Log.of(ListeningChannel.class);
    private static final long PAUSE_MILLIS = 100;

    private final RateLimitedLog warnings = new RateLimitedLog(System::nanoTime);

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
                // A shortage is known by its English text, so any other IOException may be one in another language.
                if (failure instanceof IOException && Shortage.of(failure) == null) {
                    String line = "cannot accept connections at {}: {}; check the limit of open files (ulimit -n){}";
                    warnings.say(count ->
                            LOG.warn(line, localAddress(), failure.getMessage(), RateLimitedLog.suffix(count)));
                } else {
                    onFailure.accept(failure);
                }
            }
        });
    }

    @Override
    protected boolean closeOnReadError(Throwable cause) {
        return !isOpen();
    }
}
