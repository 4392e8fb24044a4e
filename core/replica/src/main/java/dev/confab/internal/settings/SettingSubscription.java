package dev.confab.internal.settings;

import dev.confab.gossip.wire.Epoch;
import dev.confab.internal.concurrent.CoalescingTask;
import dev.confab.internal.concurrent.Retry;
import dev.confab.internal.seal.WithheldException;
import dev.confab.internal.text.Log;
import dev.confab.settings.SettingListener;
import dev.confab.watch.Subscription;
import dev.confab.watch.Told;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Brings a setting's newest value to one listener, once all settings show that revision. Thread-safe; user code runs with no lock held. */
final class SettingSubscription<T> implements Subscription {

    private static final Log log = Log.of(SettingSubscription.class);

    private final SettingUpdater<T> updater;
    private final SettingListener<? super T> listener;
    private final SettingHub hub;
    private final CoalescingTask coalescingTask;
    private SettingValue<T> heard; // confined to the turns
    private volatile @Nullable Told told;
    private volatile boolean isClosed;
    private volatile boolean isSignalled; // since the value was last taken
    private volatile CompletableFuture<Void> nextRun = SettingBarrier.SHOWN; // a run is asked for when this completes
    private @Nullable PendingCall<T> held; // guarded by this, as the next three; stays until the listener has returned
    private @Nullable CompletableFuture<Void> nextTold;
    private long toldRevision = -1; // up to which the listener knows the setting
    private Epoch toldEpoch = Epoch.NONE; // the epoch of toldRevision; revisions repeat after a restore

    /**
     * A value on its way to the listener.
     *
     * @param epoch that of the revision
     * @param revision the value is that of this revision, or of a later one
     * @param shown completes when the listener may get it
     * @param told completes when the listener has returned; null if nobody waits for that
     */
    private record PendingCall<T>(
            SettingValue<T> value,
            Epoch epoch,
            long revision,
            CompletableFuture<Void> shown,
            @Nullable CompletableFuture<Void> told) {}

    /** @param own where the listener runs; null for the shared threads */
    SettingSubscription(
            SettingUpdater<T> updater, SettingListener<? super T> listener, Executor shared, @Nullable Executor own) {
        this.updater = updater;
        this.listener = listener;
        this.hub = updater.binding().hub();
        this.heard = updater.current();
        this.coalescingTask = new CoalescingTask(shared, own, this::deliver, this::failed);
    }

    /** The setting may have another value. A run that began at once would mostly find its step unfinished, and need a second hand-off. */
    void signal() {
        isSignalled = true;
        if (nextRun.isDone()) {
            CompletableFuture<Void> shown = hub.barrier().whenShown();
            askAfter(shown);
            nextRun = shown;
        }
    }

    private void askAfter(CompletableFuture<Void> shown) {
        var unused = shown.whenComplete((done, failure) -> coalescingTask.ask());
    }

    /** A future that completes when the listener was told of the value that the setting has now. */
    CompletableFuture<Void> toldNewest() {
        CompletableFuture<Void> done;
        synchronized (this) {
            if (isClosed) {
                return CompletableFuture.completedFuture(null);
            }
            done = nextTold = nextTold == null ? new CompletableFuture<>() : nextTold;
        }
        coalescingTask.ask();
        return done.copy();
    }

    /** Whether the listener was told of the value of that revision or a later one, and has returned. Candidates may follow at a revision. */
    boolean wasTold(long revision) {
        Epoch epoch = hub.barrier().epoch();
        synchronized (this) {
            return (!isSignalled && held == null && !coalescingTask.isBusy())
                    || (toldEpoch.equals(epoch) && toldRevision > revision);
        }
    }

    /** What the listener was told last; absent where it was told nothing yet. */
    Optional<Told> told() {
        return Optional.ofNullable(told);
    }

    @Override
    public void close() {
        PendingCall<T> open;
        synchronized (this) {
            isClosed = true;
            open = held;
        }
        complete(open == null ? null : open.told());
        complete(takeNextTold());
        coalescingTask.close();
        updater.forget(this);
    }

    private void deliver() {
        if (isClosed) {
            return; // reading the setting would reactivate it if it was closed too
        }
        PendingCall<T> earlier = held();
        PendingCall<T> call = earlier == null ? take() : earlier;
        if (!call.shown().isDone() || call.shown().isCompletedExceptionally()) {
            return;
        }
        tell(call.value());
        complete(call.told());
        synchronized (this) {
            if (earlier != null) {
                coalescingTask.ask(); // the value may have changed while this call waited
            }
            toldEpoch = call.epoch();
            toldRevision = call.revision();
            held = null;
        }
    }

    /** The value is fixed before the wait, or a setting that keeps changing would never be delivered. */
    @SuppressWarnings("ReferenceEquality")
    private PendingCall<T> take() {
        isSignalled = false;
        CompletableFuture<Void> waiter = takeNextTold();
        Epoch epoch = hub.barrier().epoch();
        long revision = hub.barrier().shownBy(updater.binding());
        SettingValue<T> now = updater.current();
        CompletableFuture<Void> shown = now.value() == heard.value()
                ? SettingBarrier.SHOWN
                : hub.barrier().whenShown();
        if (!shown.isDone()) {
            askAfter(shown);
        }
        PendingCall<T> call = new PendingCall<>(now, epoch, revision, shown, waiter);
        synchronized (this) {
            held = call;
        }
        if (isClosed) {
            complete(waiter);
        }
        return call;
    }

    private synchronized @Nullable PendingCall<T> held() {
        return held;
    }

    private synchronized @Nullable CompletableFuture<Void> takeNextTold() {
        CompletableFuture<Void> waiter = nextTold;
        nextTold = null;
        return waiter;
    }

    private static void complete(@Nullable CompletableFuture<Void> waiter) {
        if (waiter != null) {
            waiter.complete(null);
        }
    }

    private void tell(SettingValue<T> now) {
        SettingValue<T> before = heard;
        boolean isReordered = before.value() != now.value() && updater.binding().isReordered(now.value());
        boolean isOther = isReordered || !SafeEquality.areEqual(before.value(), now.value());
        if (isOther && !isClosed) { // in this order: equals is code of the application, and may take long
            long start = hub.nanoTime().getAsLong();
            try {
                listener.onChange(before.value(), now.value());
            } catch (Throwable e) {
                Retry.rethrowShortage(e);
                now.forNode()
                        .forEach(each -> hub.faults()
                                .report(
                                        each.rollout(),
                                        "a listener of " + updater + " threw "
                                                + e.getClass().getName()));
                failed(e);
            }
            heard = now; // what follows may run out of memory
            long tookNanos = hub.nanoTime().getAsLong() - start;
            told = new Told(updater.toString(), now.origin().revision(), Duration.ofNanos(tookNanos));
            hub.listenerCalls().returned(tookNanos);
        }
        heard = now;
    }

    private void failed(Throwable cause) {
        hub.listenerCalls().failed();
        log.error(
                "{}: a listener failed at version={}, or its executor took no task; it stays subscribed",
                updater,
                updater.current().origin().version(),
                updater.binding().secret() == null ? cause : WithheldException.of(cause));
    }
}
