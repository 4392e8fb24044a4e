package dev.confab.spring;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the updates of one target, which are code of the application: one at a time, on a thread of their own. One that does not return is
 * left behind and holds up no other target; what changes meanwhile comes to it in one update. Thread-safe.
 */
final class UpdateRunner {

    /** How long the others wait for one that waits itself: for a lock, a timer or another thread. */
    static final long PATIENCE_MILLIS = 100;

    /** How long they wait for one that runs. So what a test has written is in the beans when its listeners have returned. */
    private static final long RUNNING_MILLIS = 5_000;

    /** How long an update may take until that is logged when there is another change. */
    private static final long USUAL_MILLIS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(UpdateRunner.class);

    private final Updatable target;
    private final PropertyChanges changes;
    private final @Nullable ClassLoader loader;
    private final RejectedValues rejected = new RejectedValues();
    private @Nullable ChangedProperties waiting;
    private boolean isRunning;
    private long runningSinceNanos;

    /** @param loader of the application, as the context class loader of its code */
    UpdateRunner(Updatable target, PropertyChanges changes, @Nullable ClassLoader loader) {
        this.target = target;
        this.changes = changes;
        this.loader = loader;
    }

    /** Updates the target if the change concerns it. Returns when that is done, or when it takes too long. */
    void update(ChangedProperties changed) {
        if (!target.isTouchedBy(changed) || !isFirst(changed)) {
            return;
        }
        Thread thread = new Thread(this::run, "confab-update " + target);
        thread.setDaemon(true);
        thread.setContextClassLoader(loader);
        thread.start();
        try {
            thread.join(PATIENCE_MILLIS);
            for (long waited = PATIENCE_MILLIS;
                    waited < RUNNING_MILLIS && thread.getState() == Thread.State.RUNNABLE;
                    waited += PATIENCE_MILLIS) {
                thread.join(PATIENCE_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized boolean isFirst(ChangedProperties changed) {
        waiting = waiting == null ? changed : waiting.and(changed);
        if (isRunning) {
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - runningSinceNanos);
            if (millis > USUAL_MILLIS) {
                LOG.warn(
                        "{} keeps its old values until its last update returns, which began {} ms ago", target, millis);
            }
            return false;
        }
        runningSinceNanos = System.nanoTime();
        isRunning = true;
        return true;
    }

    private void run() {
        for (ChangedProperties next = next(); next != null; next = next()) {
            ChangedProperties changed = next;
            changes.atOneRevision(() -> take(changed));
        }
    }

    private void take(ChangedProperties changed) {
        CompletableFuture<Boolean> isTaken = new CompletableFuture<>();
        changes.onUpdate(changed, isTaken);
        try {
            isTaken.complete(target.update(changed));
            rejected.clear();
        } catch (Throwable e) { // an Error too: the next change has to come through
            LOG.warn("{} keeps its old values: {}", target, BindFailure.reason(e));
            rejected.become(e);
            isTaken.complete(false);
        }
    }

    private synchronized @Nullable ChangedProperties next() {
        ChangedProperties next = waiting;
        waiting = null;
        isRunning = next != null;
        return next;
    }
}
