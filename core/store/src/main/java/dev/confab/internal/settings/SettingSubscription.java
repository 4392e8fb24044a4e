package dev.confab.internal.settings;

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

/** Brings a setting's newest value to one listener. Thread-safe; user code runs with no lock held. */
final class SettingSubscription<T> implements Subscription {

    private static final Log log = Log.of(SettingSubscription.class);

    private final SettingUpdater<T> updater;
    private final SettingListener<? super T> listener;
    private final SettingHub hub;
    private final CoalescingTask coalescingTask;
    private SettingValue<T> heard; // confined to the turns
    private volatile @Nullable Told told;
    private volatile boolean isClosed;

    /** @param own where the listener runs; null for the shared threads */
    SettingSubscription(
            SettingUpdater<T> updater, SettingListener<? super T> listener, Executor shared, @Nullable Executor own) {
        this.updater = updater;
        this.listener = listener;
        this.hub = updater.binding().hub();
        this.heard = updater.current();
        this.coalescingTask = new CoalescingTask(shared, own, this::tell, this::failed);
    }

    /** The setting may have another value. */
    void signal() {
        coalescingTask.ask();
    }

    /** A future that completes when the listener was told of the value that the setting has now. */
    CompletableFuture<Void> toldNewest() {
        return coalescingTask.afterNext();
    }

    /** Whether the listener was told of the value of that revision or a later one, and has returned. */
    boolean wasTold(long revision) {
        Told last = told;
        return !coalescingTask.isBusy() || last != null && last.revision() > revision;
    }

    /** What the listener was told last; absent where it was told nothing yet. */
    Optional<Told> told() {
        return Optional.ofNullable(told);
    }

    @Override
    public void close() {
        isClosed = true;
        coalescingTask.close();
        updater.forget(this);
    }

    private void tell() {
        if (isClosed) {
            return; // reading the setting would reactivate it if it was closed too
        }
        SettingValue<T> before = heard;
        SettingValue<T> now = updater.current();
        boolean isReordered = before.value() != now.value() && updater.binding().isReordered(now.value());
        if (!isClosed && (isReordered || !SafeEquality.areEqual(before.value(), now.value()))) {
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
