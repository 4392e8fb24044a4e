package dev.confab.internal.spring.update;

import dev.confab.internal.concurrent.CoalescingTask;
import dev.confab.internal.concurrent.Retry;
import dev.confab.internal.settings.BeanRejections.Failure;
import dev.confab.internal.spring.source.BindFailure;
import dev.confab.internal.spring.source.ChangedProperties;
import dev.confab.internal.spring.source.PropertyChanges;
import dev.confab.internal.spring.source.SpringLog;
import dev.confab.internal.text.Log;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Runs the updates of one target, which are code of the application: one at a time, on a thread of their own. One that does not return is
 * left behind and holds up no other target; what changes meanwhile comes to it in one update. Tells the node which keys the target does
 * without. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // failures are reported here
public final class UpdateRunner {

    /** How long the others wait for one that waits itself: for a lock, a timer or another thread. */
    public static final long PATIENCE_MILLIS = 100;

    /** How long they wait for one that runs. */
    private static final long RUNNING_MILLIS = 5_000;

    private static final Log LOG = SpringLog.of(UpdateRunner.class);

    private final Updatable target;
    private final PropertyChanges changes;
    private final @Nullable ClassLoader loader;
    private final CoalescingTask task;
    private volatile @Nullable Thread started;
    private volatile @Nullable ChangedProperties newest; // a late update must not bring older properties back
    private @Nullable Update running; // stays if it is cut short
    private @Nullable Update waiting;
    private @Nullable ChangedProperties missed; // since the last update that took everything
    private Runnable cancelRetry = () -> {};
    private boolean isLate;
    private boolean isClosed;

    /** @param returned completes before {@code done}, so what follows from it has begun when the node is notified of the end */
    private record Update(ChangedProperties changed, CompletableFuture<Void> returned, CompletableFuture<Void> done) {}

    /** @param loader of the application, as the context class loader of its code */
    UpdateRunner(Updatable target, PropertyChanges changes, @Nullable ClassLoader loader) {
        this.target = target;
        this.changes = changes;
        this.loader = loader;
        this.task = new CoalescingTask(
                changes.retrying(this::startThread),
                null,
                this::run,
                e -> LOG.warn("{} is not updated yet", target, e));
    }

    Updatable target() {
        return target;
    }

    /** Updates the target if the change concerns it. Returns when that is done, or when it takes too long. */
    void update(ChangedProperties changed) {
        begin(changed);
    }

    /** As {@link #update}; the future completes when the target has returned, however late. */
    CompletableFuture<Void> begin(ChangedProperties changed) {
        if (!target.isTouchedBy(changed)) {
            return CompletableFuture.completedFuture(null);
        }
        boolean wasBusy = task.isBusy();
        Update update = enqueue(changed);
        task.ask();
        Thread thread = started;
        if (!wasBusy && thread != null) {
            awaitBriefly(thread);
        }
        return update.returned();
    }

    /**
     * As {@link #begin}, once that future has completed; call it in the order of the changes. If the future is done, a shortage fails the
     * result at once. Otherwise nobody would see it, so a task retries.
     */
    CompletableFuture<Void> beginAfter(CompletableFuture<Void> sources, ChangedProperties changed) {
        newest = changed;
        if (sources.isDone()) {
            return sources.thenCompose(done -> begin(changed));
        }
        CompletableFuture<Void> returned = new CompletableFuture<>();
        CoalescingTask beginning = new CoalescingTask(
                changes.retrying(step -> newThread(step).start()),
                null,
                () -> begin(Objects.requireNonNull(newest).and(changed)).thenRun(() -> returned.complete(null)),
                returned::completeExceptionally);
        sources.whenComplete((done, failure) -> beginning.runHere());
        return returned;
    }

    private void startThread(Runnable step) {
        Thread thread = newThread(step);
        started = thread;
        thread.start();
    }

    private Thread newThread(Runnable step) {
        Thread thread = new Thread(step, "confab-update " + target);
        thread.setDaemon(true);
        thread.setContextClassLoader(loader);
        return thread;
    }

    /** The target is gone, and so is what it rejected. */
    synchronized void close() {
        report(List.of());
        isClosed = true;
        cancelRetry.run();
    }

    private synchronized void scheduleRetry(Duration pause) {
        cancelRetry.run();
        if (!isClosed) {
            cancelRetry = changes.later(pause, this::retry);
        }
    }

    private synchronized void retry() {
        if (missed != null && !isClosed) {
            enqueue(missed);
            task.ask();
        }
    }

    private synchronized Update enqueue(ChangedProperties changed) {
        Update earlier = waiting;
        Update update = earlier == null
                ? watched(changed, new CompletableFuture<>())
                : new Update(changed.and(earlier.changed()), earlier.returned(), earlier.done());
        waiting = update;
        missed = missed == null ? changed : changed.and(missed);
        if (isLate) {
            reportLate();
        }
        return update;
    }

    /** While the target is late the node does not wait for it. */
    private Update watched(ChangedProperties changed, CompletableFuture<Void> returned) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        if (!isLate) {
            done.exceptionally(timeout -> {
                onLate(changed, returned);
                return null;
            });
            changes.onUpdate(done);
        }
        return new Update(changed, returned, done);
    }

    private static void awaitBriefly(Thread thread) {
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

    private void run() {
        for (Update next = next(); next != null; next = next()) {
            Update update = next;
            changes.atOneRevision(() -> take(update));
        }
    }

    private synchronized @Nullable Update next() {
        if (running == null) {
            running = waiting;
            waiting = null;
        }
        return running;
    }

    private void take(Update update) {
        boolean isTaken = false;
        Supplier<List<Failure>> failures;
        try {
            isTaken = target.update(update.changed());
            failures = isTaken ? List::of : this::partialFailures;
            target.retryAfter().ifPresent(this::scheduleRetry);
        } catch (Throwable e) { // an Error too: the next change has to come through
            Retry.rethrowShortage(e);
            String reason = BindFailure.reason(e);
            LOG.warn("{} keeps its old values: {}", target, reason);
            Set<ConfigurationPropertyName> names = BindFailure.names(e);
            failures = () -> wholeFailure(cause -> names.stream().anyMatch(cause::isTouched), reason);
        }
        onReturn(isTaken, failures);
        update.returned().complete(null);
        update.done().complete(null);
    }

    private synchronized void onReturn(boolean isTaken, Supplier<List<Failure>> failures) {
        Update next = waiting;
        if (isLate) {
            isLate = false;
            if (next != null) { // it gets its own time
                waiting = watched(next.changed(), next.returned());
                next.done().complete(null);
            }
        }
        report(failures.get());
        if (isTaken) {
            missed = next == null ? null : next.changed();
        }
        running = null;
    }

    @SuppressWarnings("ReferenceEquality")
    private synchronized void onLate(ChangedProperties changed, CompletableFuture<Void> returned) {
        if (task.isRetrying()) { // not the target's fault, so the node goes on waiting
            Update again = watched(changed, returned);
            returned.thenRun(() -> again.done().complete(null));
        } else if (Stream.of(running, waiting).anyMatch(open -> open != null && open.returned() == returned)) {
            isLate = true;
            reportLate();
        }
    }

    private void reportLate() {
        report(wholeFailure(
                target::isTouchedBy, "its update does not return; see the thread \"confab-update " + target + "\""));
    }

    private List<Failure> partialFailures() {
        List<Failure> known = target.failures().stream()
                .map(one -> failure(one.isCausedBy(), one.isCausedBy(), one.reason()))
                .toList();
        return known.isEmpty()
                ? wholeFailure(target::isTouchedBy, "it keeps some old values; the log says which")
                : known;
    }

    private List<Failure> wholeFailure(Predicate<ChangedProperties> isCause, String reason) {
        return List.of(failure(isCause, target::isTouchedBy, reason));
    }

    /** If no changed key is known to be the cause, all are blamed that the target has not applied. */
    private Failure failure(
            Predicate<ChangedProperties> isCause, Predicate<ChangedProperties> isHeldBack, String reason) {
        Set<String> heldBack = missed == null ? Set.of() : missed.keysThat(isHeldBack);
        Set<String> causes = missed == null ? Set.of() : missed.keysThat(isCause);
        return new Failure(target.toString(), causes.isEmpty() ? heldBack : causes, heldBack, reason);
    }

    private void report(List<Failure> failures) {
        if (!isClosed) {
            changes.onFailures(this, failures);
        }
    }
}
