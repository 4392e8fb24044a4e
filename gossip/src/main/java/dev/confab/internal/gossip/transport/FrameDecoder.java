package dev.confab.internal.gossip.transport;

import dev.confab.internal.gossip.wire.MalformedException;
import dev.confab.internal.gossip.wire.UnknownMessageException;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the stream into {@link Frame}s. Until the hellos are exchanged frames are short, so a stranger cannot make the node
 * hold megabytes. Confined to the transport thread.
 */
final class FrameDecoder extends ByteToMessageDecoder {

    /** The longest frame before the hellos are exchanged. */
    static final int HANDSHAKE_BYTES_MAX = 1024;

    private int bytesMax = HANDSHAKE_BYTES_MAX;
    private @Nullable Consumer<UnknownMessageException> onSkipped;
    private boolean isBroken;
    private long frames;

    /**
     * Trusts the other side from now on: its frames may be longer, and those that this release does not know are skipped.
     *
     * @param bytes how long they may be
     * @param onSkipped hears of each one that is skipped
     */
    void trust(int bytes, Consumer<UnknownMessageException> onSkipped) {
        this.bytesMax = bytes;
        this.onSkipped = onSkipped;
    }

    /** How many frames have arrived whole. */
    long frames() {
        return frames;
    }

    boolean hasPartialFrame() {
        return actualReadableBytes() > 0;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (isBroken) {
            in.skipBytes(in.readableBytes());
            var unused = context.close();
        } else if (in.readableBytes() >= Frame.LENGTH_BYTES) {
            decodeFrame(in, out);
        }
    }

    /** Bytes may be lost, so no further frame is read, even if an {@code Error} keeps the next handler from closing. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        isBroken = true;
        try {
            context.fireExceptionCaught(failure);
        } catch (OutOfMemoryError e) {
            // If it reached SslHandler, that would release the pooled buffer that it has already passed to this
            // decoder.
        }
    }

    private void decodeFrame(ByteBuf in, List<Object> out) {
        long length = in.getUnsignedInt(in.readerIndex());
        if (length < 1 || length > bytesMax) {
            if (onSkipped == null && isTlsRecord(in.getUnsignedShort(in.readerIndex()))) {
                throw new UnexpectedTlsException();
            }
            throw new MalformedException("a frame must have 1 to " + bytesMax + " bytes, announced were " + length);
        }
        if (in.readableBytes() - Frame.LENGTH_BYTES < length) {
            return;
        }
        in.skipBytes(Frame.LENGTH_BYTES);
        frames++;
        try {
            out.add(Frame.read(in.readSlice((int) length)));
        } catch (MalformedException e) {
            if (onSkipped != null && e instanceof UnknownMessageException unknown) {
                onSkipped.accept(unknown);
            } else {
                throw e;
            }
        }
    }

    /** A TLS hello begins with 22, 3 and an alert with 21, 3. */
    private static boolean isTlsRecord(int firstBytes) {
        return firstBytes == 0x1603 || firstBytes == 0x1503;
    }

    /** The other side speaks TLS, and this node does not. */
    static final class UnexpectedTlsException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        UnexpectedTlsException() {
            super("it speaks TLS and this node does not; " + FailureText.TLS_ON_BOTH_SIDES);
        }
    }
}
