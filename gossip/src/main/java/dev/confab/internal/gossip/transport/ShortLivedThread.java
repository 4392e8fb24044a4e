package dev.confab.internal.gossip.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.DefaultChannelId;
import io.netty.channel.DefaultChannelPipeline;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Calls Netty on a thread that ends right after. Netty keeps buffers and counters in each thread that calls it; in a thread of a
 * container they would hold the class loader of the application for as long as the container runs.
 */
public final class ShortLivedThread {

    private ShortLivedThread() {}

    /** Begins to load Netty, so that the caller can do other work before its first {@link #call}. Returns at once. */
    public static void preload(String name) {
        HostResolver.daemon(FirstUse::prepare, name).start();
    }

    /** Returns what the task returns, or throws what it throws. Blocks until then, also when the caller is interrupted. */
    public static <T> T call(String name, Supplier<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable call = () -> {
            try {
                FirstUse.prepare();
                result.complete(task.get());
            } catch (RuntimeException | Error e) {
                result.completeExceptionally(e);
            }
        };
        HostResolver.daemon(call, name).start();
        try {
            return result.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) e.getCause();
        }
    }

    /**
     * Netty registers with the JVM's flight recorder when its first buffer is made, and stays registered, with all classes that were on the
     * way there. Where an application has a class loader of its own, that would never go; so Netty's events are off there, unless somebody
     * asked for them. Runs once, on the first short thread: Netty also keeps exceptions, with their stacks.
     */
    private static final class FirstUse {

        private static final String NETTY_JFR = "io.netty.jfr.enabled";

        static {
            ClassLoader lasting = ClassLoader.getSystemClassLoader();
            boolean mayBeUndeployed = ShortLivedThread.class.getClassLoader() != lasting
                    || Thread.currentThread().getContextClassLoader() != lasting;
            if (mayBeUndeployed && System.getProperty(NETTY_JFR) == null) {
                System.setProperty(NETTY_JFR, "false");
                try {
                    UnpooledByteBufAllocator.DEFAULT.isDirectBufferPooled(); // Netty reads the property once, now
                } finally {
                    System.clearProperty(NETTY_JFR);
                }
            }
            initialize();
        }

        /** Part of the static initializer, for which other threads wait: Netty's initializers have cycles, and two threads could deadlock. */
        private static void initialize() {
            List<Class<?>> loadedEarly = List.of(
                    GlobalEventExecutor.class,
                    ByteBufAllocator.class,
                    DefaultChannelId.class,
                    DefaultChannelPipeline.class,
                    NioServerSocketChannel.class,
                    NioSocketChannel.class,
                    ServerBootstrap.class,
                    Bootstrap.class,
                    SocketErrors.class, // these would first be used in a shortage, and then fail for good
                    TransportException.Kind.class);
            try {
                for (Class<?> type : loadedEarly) {
                    MethodHandles.lookup().ensureInitialized(type);
                }
            } catch (IllegalAccessException e) {
                throw new LinkageError(e.getMessage(), e);
            }
        }

        private static void prepare() {}
    }
}
