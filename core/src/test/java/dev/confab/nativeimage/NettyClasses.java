package dev.confab.nativeimage;

import dev.confab.Confab;
import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.nio.channels.spi.SelectorProvider;
import java.util.List;
import java.util.stream.Stream;

/** Finds what Netty reflects on, beyond its own metadata. */
final class NettyClasses {

    private static final String IF_REACHED = Confab.class.getName();

    private NettyClasses() {}

    static void add(List<LibraryClass> classes, Metadata metadata) {
        classes.stream()
                .filter(type -> type.mentions("io/netty/"))
                .map(LibraryClass::name)
                .filter(name -> ChannelHandler.class.isAssignableFrom(LibraryClass.load(name)))
                .forEach(handler -> metadata.addType(IF_REACHED, handler));
        metadata.addType(IF_REACHED, SelectorProvider.class.getName(), Metadata.PUBLIC_METHODS);
        // For IoLoop.
        metadata.addType(IF_REACHED, SingleThreadEventExecutor.class.getName(), Metadata.method("run"));
        // GraalVM's Maven plugin drops the metadata of netty-buffer, and has none for a Netty that is newer than
        // itself.
        Stream.of(
                        AbstractByteBufAllocator.class,
                        LibraryClass.load("io.netty.buffer.AdvancedLeakAwareByteBuf"),
                        ReferenceCountUtil.class)
                .forEach(type -> metadata.addType(IF_REACHED, type.getName()));
    }
}
