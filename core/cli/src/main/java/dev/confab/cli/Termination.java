package dev.confab.cli;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Until it is closed, SIGTERM, SIGHUP and Ctrl-C interrupt the thread that made it, and the process waits for that thread to clean up. */
public final class Termination implements AutoCloseable {

    private final CountDownLatch cleanedUp = new CountDownLatch(1);
    private final Thread hook;

    /** @param then the last thing that the process does after a signal, if the thread has cleaned up within that time */
    public Termination(Duration atMost, Runnable then) {
        Thread command = Thread.currentThread();
        this.hook = new Thread(
                () -> {
                    command.interrupt();
                    if (await(atMost)) {
                        then.run();
                    }
                },
                "confab-termination");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private boolean await(Duration atMost) {
        try {
            return cleanedUp.await(atMost.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() {
        cleanedUp.countDown();
        Connection.removeShutdownHook(hook);
    }
}
