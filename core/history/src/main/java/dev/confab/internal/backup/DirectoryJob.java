package dev.confab.internal.backup;

import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.text.Log;
import dev.confab.internal.text.MissingCode;
import dev.confab.internal.text.Shortage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Recurring work on the directory: one run at a time, with a pause between runs. Remembers the last failure. Thread-safe; never blocks. */
final class DirectoryJob {

    private static final Log log = Log.of(DirectoryJob.class);

    private final BackupContext context;
    private final Duration timeMax;

    private boolean isRunning;
    private boolean isReset;
    private boolean hasSucceeded;
    private long startNanos;
    private long endNanos;
    private long dueNanos;
    private @Nullable String failure;

    /** May block. Throws {@link IllegalStateException} with a message for the operator. */
    interface Work {
        void run() throws IOException;
    }

    /** @param timeMax a run that takes longer counts as a failure until it ends */
    DirectoryJob(BackupContext context, Duration timeMax) {
        this.context = context;
        this.timeMax = timeMax;
        this.dueNanos = context.nanos();
        this.endNanos = dueNanos;
    }

    /** Starts the work unless a run is under way or the pause after the last one lasts. */
    synchronized void runIfDue(Duration pause, Duration pauseAfterFailure, Work work) {
        if (nanosUntilDue() > 0) {
            return;
        }
        isRunning = true;
        isReset = false;
        startNanos = context.nanos();
        try {
            context.threads().execute(() -> {
                String failed = Shortage.HEAP.text(); // if not even the message can be made
                try {
                    failed = attempt(context, work).orElse(null);
                } finally {
                    end(failed, failed == null ? pause : pauseAfterFailure);
                    context.wakeLoop().run();
                }
            });
        } catch (Error e) {
            isRunning = false;
            throw e;
        }
    }

    private synchronized void end(@Nullable String failed, Duration pause) {
        isRunning = false;
        if (!isReset) {
            failure = failed;
            hasSucceeded = failed == null;
            endNanos = context.nanos();
            dueNanos = endNanos + pause.toNanos();
        }
    }

    /** Runs the work once on a new thread, or in this one if there is none, and passes on why it failed. */
    static void start(BackupContext context, Work work, Consumer<Optional<String>> onEnd) {
        Runnable task = () -> onEnd.accept(attempt(context, work));
        try {
            new Thread(task, Thread.currentThread().getName()).start(); // a daemon, like this one
        } catch (OutOfMemoryError noThread) {
            task.run();
        }
    }

    /** Runs the work in this thread, and returns why it failed. */
    static Optional<String> attempt(BackupContext context, Work work) {
        try {
            work.run();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(Shortage.textOr(e, context.directory().explain(e)));
        } catch (UncheckedIOException e) {
            return Optional.of(Shortage.textOr(e, e.getMessage() + " (" + e.getCause() + ")"));
        } catch (IllegalStateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error e) { // such as a heap that is too small for a backup
            log.debug("[{}] work on the backups failed", context.node(), e);
            return MissingCode.explain(e)
                    .or(() -> Optional.of(Shortage.textOr(e, "work in " + context.directory() + " failed with " + e)));
        }
    }

    /** Replaces the present pause by that one, unless the last run failed. */
    synchronized void shortenPause(Duration pause) {
        if (hasSucceeded) {
            dueNanos = endNanos + pause.toNanos();
        }
    }

    /** Forgets the pause, the last failure, and the result of a run that is under way. */
    synchronized void reset() {
        isReset = true;
        failure = null;
        hasSucceeded = false;
        dueNanos = context.nanos();
    }

    /** Whether the last run since the reset succeeded. */
    synchronized boolean hasSucceeded() {
        return hasSucceeded;
    }

    synchronized long nanosUntilDue() {
        return isRunning ? Steppable.NEVER : dueNanos - context.nanos();
    }

    synchronized Optional<String> failure() {
        if (isRunning && context.nanos() - startNanos > timeMax.toNanos()) {
            return Optional.of(context.directory().location().describe() + " has not answered for more than "
                    + timeMax.toSeconds() + " s; check its server, and the mount or network");
        }
        return Optional.ofNullable(failure);
    }
}
