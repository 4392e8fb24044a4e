package dev.confab.internal.settings;

import dev.confab.internal.concurrent.PlatformThreads;
import dev.confab.internal.state.rollout.Candidates;
import dev.confab.settings.Reading;
import dev.confab.settings.Setting;
import dev.confab.settings.SettingListener;
import dev.confab.watch.Subscription;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one setting up to date, for as long as somebody refers to the setting: the node refers to it weakly. One that a node has
 * no room for rests: its value is made when it is read next, and kept up to date again from then on. Thread-safe.
 */
public abstract class SettingUpdater<T> {

    /** A setting with so many users is looked up in each request and never closed. Counting on would be slow, and overflow. */
    private static final int USERS_MAX = 1_000_000;

    private final String name;
    private final T fallback;
    private final Setting<T> setting;
    private final Followers<T> followers = new Followers<>();
    private final AtomicInteger users = new AtomicInteger();
    private volatile SettingValue<T> last;
    private volatile SettingValue<T> lastStable;
    private volatile boolean isResting;
    volatile boolean isRejected; // belongs to Rejections, whose lock it spares the node loop

    /** How the node refers to an updater. */
    abstract static class Handle<K extends SettingUpdater<?>> extends WeakReference<K> {

        private final String name;

        Handle(K updater, ReferenceQueue<? super K> gone) {
            super(updater, gone);
            this.name = updater.name();
        }

        String name() {
            return name;
        }

        /** Tells the updater of no further changes: it rests, or nobody refers to it. Must not refer to the updater. */
        abstract void forget();
    }

    /** @param first the value until another is shown, which then was the last good one */
    SettingUpdater(String name, T fallback, SettingValue<T> first) {
        this.name = name;
        this.fallback = fallback;
        this.last = first;
        this.lastStable = first;
        this.setting = SettingAccess.SETTING.get().create(this, first);
    }

    final String name() {
        return name;
    }

    final T fallback() {
        return fallback;
    }

    final Followers<T> followers() {
        return followers;
    }

    /** Gives the setting to one more user, whatever value it has. */
    final Setting<T> acquire() {
        if (users.get() < USERS_MAX) {
            users.incrementAndGet();
        }
        return setting;
    }

    /** One user has done with the setting, which rests after the last one. */
    public final void release() {
        if (users.updateAndGet(count -> count > 0 && count < USERS_MAX ? count - 1 : count) > 0) {
            return;
        }
        if (rest()) {
            dropRejections();
        } else if (followers.isEmpty()) {
            binding().restInNextTurn(this);
        }
    }

    /** Completes a {@link #release} that came while the setting was being made. In a turn. */
    final void restIfUnused() {
        if (users.get() == 0 && followers.isEmpty()) {
            lieDown();
            dropRejections();
        }
    }

    /** Nobody goes without the value of a resting setting. */
    private void dropRejections() {
        if (isResting) {
            binding().hub().refused().accepted(this);
        }
    }

    /** @param own where the listener runs; null for the shared threads */
    public final Subscription listen(SettingListener<? super T> listener, @Nullable Executor own) {
        SettingSubscription<T> subscription = subscribe(listener, own);
        subscription.start();
        return subscription;
    }

    /** See {@link Setting#follow}. */
    public final Subscription follow(Consumer<? super T> consumer) {
        SettingSubscription<T> subscription = subscribe((before, now) -> consumer.accept(now), null);
        try {
            subscription.callFirst();
        } catch (Throwable e) { // the caller gets no subscription to close
            subscription.close();
            throw e;
        }
        subscription.start();
        return subscription;
    }

    private SettingSubscription<T> subscribe(SettingListener<? super T> listener, @Nullable Executor own) {
        Executor shared = PlatformThreads.get(() -> binding().hub().listeners().add(this));
        SettingSubscription<T> subscription = new SettingSubscription<>(this, listener, shared, own);
        followers.add(subscription);
        current(); // wakes it where it rests
        return subscription;
    }

    final void forget(SettingSubscription<T> subscription) {
        if (followers.remove(subscription)) {
            binding().hub().listeners().remove(this);
        }
    }

    /** See {@link Setting#map}. */
    public final <R> Setting<R> map(Function<? super T, ? extends R> function) {
        Derivation<T, R> derivation = Derivation.of(this, function);
        derivation.begin();
        binding().hub().kept().add(derivation);
        return derivation.acquire();
    }

    /** A future that completes when the listeners were told of the value that this has once it shows the present configuration. */
    final CompletableFuture<Void> toldNewest() {
        return binding().hub().barrier().whenRunsEnded(binding()).thenCompose(shown -> followers.toldNewest());
    }

    /** See {@link Setting#reading}. */
    public final Reading<T> reading() {
        SettingValue<T> now = current();
        return new Reading<>(now.value(), now.origin(), binding().secret() != null);
    }

    /** What the setting has; made now where it rests. */
    final SettingValue<T> current() {
        SettingValue<T> now = present();
        return now != null ? now : wake();
    }

    /** What can be read without making it; null while it rests. */
    final @Nullable SettingValue<T> present() {
        return SettingAccess.SETTING.get().present(setting);
    }

    /** What was shown last. */
    final SettingValue<T> last() {
        return last;
    }

    final SettingValue<T> lastStable() {
        return lastStable;
    }

    final boolean isResting() {
        return isResting;
    }

    /** The binding that follows the configuration for it, in whose turns it is brought up to date. */
    abstract Binding<?> binding();

    /** What keeps the setting up to date that this one follows from; null where it follows the configuration itself. */
    abstract @Nullable SettingUpdater<?> source();

    abstract Handle<?> handle();

    /** The value if no key is set. For a derived setting, this runs the application's function, which may throw. */
    abstract T valueWithoutKeys();

    /** Shows another value. In a turn. */
    final void show(SettingValue<T> next) {
        SettingAccess.SETTING.get().show(setting, next);
        last = next;
        if (next.forNode().isEmpty()) {
            lastStable = next;
        }
        binding().hub().countChange();
        followers.signalListeners();
    }

    /** The value that stays if no other can be made with those candidates. One whose rollout has ended must not. */
    final SettingValue<T> lastGood(List<Candidates> forNode) {
        return forNode.containsAll(last.forNode()) ? last : lastStable;
    }

    /**
     * Makes the value of a setting that rests, and keeps it up to date again from now on. Waits where another thread is at it, but not
     * for code that hangs, nor in such code: then it is the last good one.
     */
    public final SettingValue<T> wake() {
        for (SettingUpdater<?> one = this; one != null; one = one.source()) {
            binding().hub().kept().add(one);
        }
        binding().wakeInNextTurn(this);
        binding().followAndWait();
        return last;
    }

    /** Follows again what it follows. In a turn. */
    void rise() {
        isResting = false;
    }

    /**
     * Lets the setting rest, unless somebody hears of its changes, or it is being made.
     *
     * @return whether it rests
     */
    final boolean rest() {
        if (followers.isEmpty() && !binding().isBusy()) {
            binding().coalescingTask().runHere(this::lieDown);
        }
        return isResting;
    }

    /** Whoever begins to need it looks whether it rests after he has said so, and this looks the other way round. */
    private void lieDown() {
        if (isResting) {
            return; // its last value may be old, and must not be published again
        }
        isResting = true;
        SettingAccess.SETTING.get().show(setting, null);
        if (!followers.isEmpty()) {
            isResting = false;
            show(last);
        } else {
            binding().hub().kept().remove(handle());
        }
    }

    /** What the setting is bound to; the value stays out of logs. */
    @Override
    public String toString() {
        return "Setting[" + name + "]";
    }
}
