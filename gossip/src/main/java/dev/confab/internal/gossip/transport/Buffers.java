package dev.confab.internal.gossip.transport;

import dev.confab.internal.text.NativeImage;
import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;

/**
 * Chooses the buffers of our connections. In a native image they are all on the heap: Netty 4.2 frees a direct one by closing a shared
 * arena, which GraalVM 25 refuses by default (netty/netty#17172).
 */
public final class Buffers {

    /** On the JVM, Netty's default; in a native image, heap buffers only. */
    public static final ByteBufAllocator ALLOCATOR = NativeImage.isRunning() ? new OnHeap() : ByteBufAllocator.DEFAULT;

    private Buffers() {}

    private static final class OnHeap extends AbstractByteBufAllocator {

        @Override
        protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
            return new UnpooledHeapByteBuf(this, initialCapacity, maxCapacity);
        }

        @Override
        protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
            return newHeapBuffer(initialCapacity, maxCapacity);
        }

        @Override
        public boolean isDirectBufferPooled() {
            return false;
        }
    }
}
