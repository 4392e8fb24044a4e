package dev.confab.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.confab.internal.gossip.transport.HandshakeQueue;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/** Starts TLS on a connection, or tells a client that began without it what to do. Confined to the server's thread. */
final class TlsDetector extends ByteToMessageDecoder {
    /** The first byte of a record with a handshake message (RFC 8446, section 5.1). */
    private static final int HANDSHAKE = 22;

    private final Supplier<SSLEngine> engines;
    private final HandshakeQueue handshakes;
    private final HttpHandler handler;

    TlsDetector(Supplier<SSLEngine> engines, HandshakeQueue handshakes, HttpHandler handler) {
        this.handshakes = handshakes;
        this.engines = engines;
        this.handler = handler;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the connection's deadline closes it
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.getByte(in.readerIndex()) == HANDSHAKE) {
            SslHandler tls = handshakes.handler(context.channel(), engines.get());
            tls.setHandshakeTimeoutMillis(0); // the connection has a deadline
            context.pipeline().replace(this, "tls", tls);
            return;
        }
        in.skipBytes(in.readableBytes());
        Response refusal = handler.refusal(400, "this port needs TLS; use https://");
        String head = "HTTP/1.1 400 Bad Request\r\nConnection: close\r\nContent-Type: "
                + refusal.headers().get("Content-Type") + "\r\nContent-Length: " + refusal.body().length + "\r\n\r\n";
        context.writeAndFlush(Unpooled.wrappedBuffer(head.getBytes(UTF_8), refusal.body()))
                .addListener(ChannelFutureListener.CLOSE);
    }
}
