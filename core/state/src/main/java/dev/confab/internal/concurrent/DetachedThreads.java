package dev.confab.internal.concurrent;

import java.security.AccessController;
import java.security.PrivilegedAction;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;

/**
 * Makes daemon threads that keep nothing of the code that happens to need them first. That may be an application which is undeployed long
 * before the node is closed.
 */
public final class DetachedThreads {

    /** Before this version a thread keeps the protection domains, and so the class loaders, of the stack that made it. */
    private static final int WITHOUT_ACCESS_CONTROL = 24;

    private DetachedThreads() {}

    /**
     * Returns a factory whose threads have the context class loader that the caller has now.
     *
     * @param constructor must not let the thread inherit thread locals
     */
    @SuppressWarnings("removal") // not called on the versions that may lack it
    public static ThreadFactory factory(Function<Runnable, Thread> constructor) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        return task -> {
            Thread thread = Runtime.version().feature() < WITHOUT_ACCESS_CONTROL
                    ? AccessController.doPrivileged((PrivilegedAction<Thread>) () -> constructor.apply(task))
                    : constructor.apply(task);
            thread.setContextClassLoader(loader);
            thread.setDaemon(true);
            return thread;
        };
    }
}
