package dev.confab.internal.gossip.transport;

import dev.confab.internal.text.Log;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/**
 * Starts a Netty event loop that no {@code Error} ends.
 *
 * <p>Netty shuts a loop down when an {@code Error} leaves its {@code run()}, although selector, channels, tasks and timers are intact. So
 * the loop's first task calls {@code run()} itself, and again after each {@code Error}. Unlike a new loop, that needs no thread or
 * descriptor, and all ports stay bound. It takes reflection because the loop's class is final.
 */
public final class IoLoop {

    private static final Log LOG = Log.of(IoLoop.class);
    private static final long PAUSE_MILLIS = 20;

    private IoLoop() {}

    /** Returns the running loop. It calls {@code onFailure} before it goes on, and again if that throws. */
    @SuppressWarnings("deprecation") // the only event loop group that Netty 4.1 and 4.2 both have
    public static EventLoop start(ThreadFactory threads, Consumer<Throwable> onFailure) {
        EventLoopGroup group = new NioEventLoopGroup(1, threads); // only the interface has the same next() in both
        EventLoop loop = group.next();
        try {
            Method run = SingleThreadEventExecutor.class.getDeclaredMethod("run");
            run.setAccessible(true);
            loop.execute(() -> runUntilShutdown(loop, run, onFailure));
        } catch (NoSuchMethodException | InaccessibleObjectException | SecurityException e) {
            LOG.info("an OutOfMemoryError can end a network thread for good; on the module path, prevent that with"
                    + " --add-opens io.netty.common/io.netty.util.concurrent=dev.confab.gossip");
        }
        return loop;
    }

    private static void runUntilShutdown(EventLoop loop, Method run, Consumer<Throwable> onFailure) {
        Throwable failure = null;
        while (!loop.isShuttingDown()) {
            try {
                if (failure != null) {
                    Thread.sleep(PAUSE_MILLIS);
                    onFailure.accept(failure);
                }
                run.invoke(loop);
            } catch (Throwable e) {
                failure = e;
            }
        }
    }
}
