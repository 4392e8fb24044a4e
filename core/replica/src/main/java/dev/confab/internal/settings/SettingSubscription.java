package dev.confab.internal.settings;

import dev.confab.gossip.wire.Epoch;
import dev.confab.internal.concurrent.CoalescingTask;
import dev.confab.internal.concurrent.PlatformThreads;
import dev.confab.internal.concurrent.Retry;
import dev.confab.internal.replica.LayeredView;
import dev.confab.internal.seal.WithheldException;
import dev.confab.internal.text.Log;
import dev.confab.internal.watch.ListenerRejections.RejectedKeys;
import dev.confab.settings.SettingListener;
import dev.confab.watch.Subscription;
import dev.confab.watch.Told;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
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
    private final RejectedKeys rejected;
    private SettingValue<T> heard; // confined to the subscriber's thread until start(), then to the turns
    private @Nullable T rejectedOld; // the old value of the last call if it threw; confined like heard
    private volatile boolean isStarted;
    private volatile @Nullable Told told;
    private volatile boolean isClosed;
    private volatile boolean isSignalled = true; // since the value was last taken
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
        LayeredView view = updater.binding().view();
        this.rejected =
                hub.listenerRejections().open(updater.name(), view.layers().namespaces(), view);
    }

    /** Calls the listener on this thread with the present value, and if it throws with the fallback. Only before {@link #start}. */
    void callFirst() {
        SettingValue<T> now = updater.current();
        heard = now;
        long start = hub.nanoTime().getAsLong();
        try {
            listener.onChange(now.value(), now.value());
        } catch (Throwable e) {
            if (now.sources().isEmpty()) { // it had the fallback already
                throw e;
            }
            failRollouts(now, e);
            reject(now.value(), now, List.of(), e);
            T fallback = updater.valueWithoutKeys();
            listener.onChange(fallback, fallback);
        }
        onCallEnded(now, start);
    }

    /** Lets the calls on the executor begin. */
    void start() {
        isStarted = true;
        PlatformThreads.run(this::signal); // it may have changed meanwhile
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
        PlatformThreads.run(this::end);
    }

    private void end() {
        PendingCall<T> open;
        synchronized (this) {
            isClosed = true;
            open = held;
        }
        rejected.close();
        complete(open == null ? null : open.told());
        complete(takeNextTold());
        coalescingTask.close();
        updater.forget(this);
    }

    private void deliver() {
        if (isClosed || !isStarted) {
            return; // reading the setting would reactivate it if it was closed too
        }
        PendingCall<T> earlier = held();
        PendingCall<T> call = earlier == null ? PlatformThreads.get(this::take) : earlier;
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
        CompletableFuture<Void> shown = now.value() == heard.value() && rejectedOld == null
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
        T old = isOther ? before.value() : oldOfRepeatedCall(before, now);
        if (old != null && !isClosed) { // in this order: equals is code of the application, and may take long
            long start = hub.nanoTime().getAsLong();
            try {
                listener.onChange(old, now.value());
                rejectedOld = null;
                rejected.clear();
            } catch (Throwable e) {
                Retry.rethrowShortage(e);
                if (isOther) { // a repeated call says nothing about candidates
                    failRollouts(now, e);
                }
                List<String> changed = now.keysChangedSince(before);
                reject(old, now, changed, e);
                if (changed.isEmpty()) {
                    rejected.rejectOrder();
                }
            }
            heard = now; // what follows may run out of memory
            onCallEnded(now, start);
        }
        heard = now;
    }

    /** Null unless a rejected key was written again. A listener that compares old and new must see the same difference as before. */
    private @Nullable T oldOfRepeatedCall(SettingValue<T> before, SettingValue<T> now) {
        boolean isWrittenAgain = rejectedOld != null
                && now.keysChangedSince(before).stream()
                        .anyMatch(key -> rejected.of(key).isPresent());
        return isWrittenAgain ? rejectedOld : null;
    }

    private void failRollouts(SettingValue<T> value, Throwable cause) {
        String fault = "a listener of " + updater + " threw " + cause.getClass().getName();
        value.forNode().forEach(each -> hub.faults().report(each.rollout(), fault));
    }

    /** @param changed if it is empty, all keys of the value are rejected */
    private void reject(T old, SettingValue<T> now, List<String> changed, Throwable cause) {
        rejectedOld = old;
        rejected.threw(changed.isEmpty() ? new TreeSet<>(now.sources().keySet()) : changed, now.sources()::get, cause);
        failed(cause);
    }

    private void onCallEnded(SettingValue<T> value, long startNanos) {
        long tookNanos = hub.nanoTime().getAsLong() - startNanos;
        told = new Told(updater.toString(), value.origin().revision(), Duration.ofNanos(tookNanos));
        hub.listenerCalls().returned(tookNanos);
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
