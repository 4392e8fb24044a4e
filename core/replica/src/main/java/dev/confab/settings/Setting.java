package dev.confab.settings;

import dev.confab.internal.settings.SettingAccess;
import dev.confab.internal.settings.SettingHub;
import dev.confab.internal.settings.SettingUpdater;
import dev.confab.internal.settings.SettingValue;
import dev.confab.watch.Subscription;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A typed handle on a value of the configuration: bound once, read for ever. {@link #get} is one volatile read of a value that
 * was decoded when it came: it takes no lock, allocates nothing, never throws, never blocks, whatever is down. A value that
 * cannot be decoded, or that a check refuses, is rejected and the last good one stays; see {@link Rejection}. A good value that
 * a bad one overtakes before it was decoded here is never seen, so nodes may differ until a good one comes. Thread-safe.
 *
 * <p>A {@linkplain dev.confab.Sealing sealed} value is read as plaintext, with placeholders as in any value. If this node cannot decrypt
 * it, creating the setting throws {@link dev.confab.sealing.SealedException}; if its placeholders cannot be resolved, {@link
 * IllegalStateException}. An existing setting rejects such a value, and never takes a lower layer's for it. Exceptions of decoders,
 * constructors, functions and listeners that were given a sealed value are reported without their messages.
 *
 * <p>On the node that writes a key, its settings have the new value when the future of the write completes. All settings
 * have a revision when a listener hears of it, and when {@code sync}, {@code awaitAtLeast} or {@code awaitReady} has waited for it. The
 * exception is a setting whose decoder hangs, which is reported after five seconds.
 *
 * <p>Make it once and keep it. A node forgets one that nobody refers to any more, unless it has listeners, and keeps {@value
 * SettingHub#SETTINGS_MAX} up to date; the value of one beyond these is made when it is read.
 */
public final class Setting<T> implements Supplier<T>, AutoCloseable {

    static {
        SettingAccess.SETTING.register(new SettingAccess() {
            @Override
            public <T> Setting<T> create(@Nullable SettingUpdater<T> updater, SettingValue<T> first) {
                return new Setting<>(updater, first);
            }

            @Override
            public <T> SettingUpdater<T> updater(Setting<T> setting) {
                return Objects.requireNonNull(setting.updater, "a setting of a node");
            }

            @Override
            public <T> @Nullable SettingValue<T> present(Setting<T> setting) {
                return setting.current;
            }

            @Override
            public <T> void show(Setting<T> setting, @Nullable SettingValue<T> next) {
                setting.current = next;
            }
        });
    }

    private final @Nullable SettingUpdater<T> updater; // null where the value never changes
    private volatile @Nullable SettingValue<T> current; // null while it rests

    private Setting(@Nullable SettingUpdater<T> updater, SettingValue<T> first) {
        this.updater = updater;
        this.current = first;
    }

    /** A setting that has this value for ever and belongs to no node: for tests of what takes a setting. */
    public static <T> Setting<T> of(T value) {
        Objects.requireNonNull(value, "value");
        return new Setting<>(null, SettingValue.of(new Reading<>(value, new Origin(Origin.DEFAULTS, "value", 0, 0))));
    }

    /** The present value. */
    @Override
    public T get() {
        return present().value();
    }

    /**
     * The present value for a request of that subject: a candidate if the subject is in the audience of a {@linkplain
     * dev.confab.Rollout rollout} for requests, otherwise what {@link #get()} returns. It neither allocates nor blocks.
     */
    public T get(Subject subject) {
        return subject.choose(present());
    }

    /** The present value and where it comes from. */
    public Reading<T> reading() {
        return updater == null ? present().reading() : updater.reading();
    }

    private SettingValue<T> present() {
        SettingValue<T> now = current;
        return now != null
                ? now
                : Objects.requireNonNull(updater, "only what is kept can rest").wake();
    }

    /** The version of the key that the present value comes from; 0 where it is a default, a candidate, or overridden in this process. */
    public long version() {
        return origin().version();
    }

    /** Where the present value comes from. */
    public Origin origin() {
        return present().origin();
    }

    /**
     * Calls the consumer with the present value, on this thread and before this method returns. Then calls it with each new value, as
     * {@link #onChange(SettingListener)} does. No change is missed in between, and calls never overlap.
     *
     * <p>If the first call throws, the stored value counts as a {@link Rejection}, and the consumer gets the fallback instead: the one given
     * in code, a record's defaults, or what {@link #map} makes of these. {@link #get} still returns the stored value. If the consumer throws
     * for the fallback too, this method throws that exception and leaves no subscription. If the function of {@code map} fails for the
     * fallback, it throws that function's exception.
     *
     * @throws dev.confab.replica.BoundExceededException if the node's settings have too many listeners
     * @throws dev.confab.model.ClosedException if the node was closed
     */
    public Subscription follow(Consumer<? super T> consumer) {
        Objects.requireNonNull(consumer, "consumer");
        if (updater == null) {
            consumer.accept(get());
            return () -> {};
        }
        return updater.follow(consumer);
    }

    /**
     * Calls the listener with old and new value when this setting gets another, on one of the node's threads for listeners, until
     * the subscription or the node is closed, also if nobody refers to the setting any more. A listener that throws has rejected the
     * change; see {@link SettingListener}.
     *
     * @throws dev.confab.replica.BoundExceededException where the node's settings have too many listeners
     * @throws dev.confab.model.ClosedException where the node was closed
     */
    public Subscription onChange(SettingListener<? super T> listener) {
        return subscribe(listener, null);
    }

    /** As {@link #onChange(SettingListener)}, on that executor, which is called on a thread for listeners. */
    public Subscription onChange(SettingListener<? super T> listener, Executor executor) {
        return subscribe(listener, Objects.requireNonNull(executor, "executor"));
    }

    /**
     * Returns a setting whose value follows from this one's: computed once per value, when it changes. Where the function
     * throws or returns null, the derived setting keeps its last good value, and that is a {@link Rejection}. Derive once and
     * keep it, as any setting.
     *
     * @param function must be pure and fast; it runs on threads for settings, and here for the first value
     * @throws IllegalArgumentException where it fails now, and for the default as well
     */
    public <R> Setting<R> map(Function<? super T, ? extends R> function) {
        Objects.requireNonNull(function, "function");
        return updater == null
                ? of(Objects.requireNonNull(function.apply(get()), "the function returned null"))
                : updater.map(function);
    }

    /**
     * Ends the caller's use of this setting. Once all that it was given to have ended theirs, and its listeners are closed, the
     * node forgets it without waiting for the garbage collector. Whoever reads it nevertheless gets the present value, more slowly.
     */
    @Override
    public void close() {
        if (updater != null) {
            updater.release();
        }
    }

    /** What it is bound to; the value stays out of logs. */
    @Override
    public String toString() {
        return updater == null ? "Setting[of a value]" : updater.toString();
    }

    private Subscription subscribe(SettingListener<? super T> listener, @Nullable Executor own) {
        Objects.requireNonNull(listener, "listener");
        return updater == null ? () -> {} : updater.listen(listener, own);
    }
}
