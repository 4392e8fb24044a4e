package dev.confab;

import dev.confab.internal.concurrent.PlatformThreads;
import dev.confab.internal.node.Instance;
import dev.confab.internal.node.ViewAccess;
import dev.confab.internal.replica.Layers;
import dev.confab.internal.settings.Binder;
import dev.confab.internal.settings.SettingHub;
import dev.confab.internal.state.SystemNamespaces;
import dev.confab.model.Condition;
import dev.confab.model.VersionedValue;
import dev.confab.settings.Decoder;
import dev.confab.settings.Decoders;
import dev.confab.settings.Flag;
import dev.confab.settings.Flags;
import dev.confab.settings.Setting;
import dev.confab.settings.ValueType;
import dev.confab.watch.Listener;
import dev.confab.watch.Subscription;
import dev.confab.watch.Watch;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * What can be read: one namespace, or several in layers. Reads take from this process's memory, at the revision that this node has
 * reached, without a lock. Thread-safe.
 *
 * <p>{@linkplain Sealing Sealed} values are read as plaintext if this node has their private key. If it cannot decrypt one, it keeps the last
 * good value and says so in {@link Status#problem}. If it has none, {@code get} throws, and {@link #versioned}, {@link #toMap} and
 * listeners give the sealed text.
 */
public abstract sealed class ConfigView implements Flags permits ConfigMap, LayeredMap {

    static {
        ViewAccess.VIEW.register(
                view -> new ViewAccess.Parts(((ConfigView) view).instance, ((ConfigView) view).layers));
    }

    final Instance instance;
    final Layers layers;

    ConfigView(Instance instance, Layers layers) {
        layers.namespaces().forEach(instance::requireHeld);
        this.instance = instance;
        this.layers = layers;
    }

    /** @throws IllegalArgumentException where no cluster takes such a namespace */
    static void requireNamespace(String name) {
        SystemNamespaces.requireFree(new Condition.Unchanged(name, 0).namespace());
    }

    /** The name of the namespace, or those of the layers. */
    public abstract String name();

    /**
     * The present value of the key.
     *
     * @throws dev.confab.sealing.SealedException if it is sealed and this node cannot decrypt it
     */
    public abstract Optional<String> get(String key);

    /**
     * The present value of the key, or {@code fallback} if it has none. Does not allocate, unless layers lack the key in that spelling.
     *
     * @throws dev.confab.sealing.SealedException if it is sealed and this node cannot decrypt it; neither the fallback nor a lower layer
     *     takes its place
     */
    public abstract String get(String key, String fallback);

    /**
     * The present value of the key with its version and the revision that wrote it; both 0 where it is overridden here. Never the
     * candidate of a {@link Rollout}: this is what a compare-and-set compares with. So a sealed value that this node cannot decrypt is
     * the sealed text here, never the last good value.
     */
    public abstract Optional<VersionedValue> versioned(String key);

    /** A sorted copy of all keys and values, all of one revision. */
    public abstract SortedMap<String, String> toMap();

    /** The number of keys. */
    public abstract int size();

    /**
     * Calls the listener when keys change; what, when, how much and on which thread says the watch.
     *
     * @return the handle that ends it
     * @throws dev.confab.model.ClosedException where this node was closed
     * @throws dev.confab.replica.BoundExceededException where it has as many listeners as it may
     */
    public abstract Subscription listen(Watch watch, Listener listener);

    /**
     * Returns a typed handle on a key: bound once, read for ever. The same for equal arguments while somebody refers to it.
     *
     * @param type any that {@link ValueType#of(Class)} knows
     * @param fallback its value where the key has none, and until it has a good one
     * @throws IllegalArgumentException where that type is not known
     */
    public <T> Setting<T> setting(String key, Class<T> type, T fallback) {
        return repeated(key, type, fallback, () -> hub().setting(layers, key, ValueType.of(type), fallback));
    }

    /** As {@link #setting(String, Class, Object)}, for lists, sets, maps and types of the application. */
    public <T> Setting<T> setting(String key, ValueType<T> type, T fallback) {
        return repeated(key, type, fallback, () -> hub().setting(layers, key, type, fallback));
    }

    /** As {@link #setting(String, Class, Object)}, with a decoder of the application. */
    public <T> Setting<T> setting(String key, Decoder<T> decoder, T fallback) {
        return setting(key, ValueType.of("value", decoder), fallback);
    }

    /** As {@link #setting(String, Class, Object)}, empty where the key has no value. */
    public <T> Setting<Optional<T>> optional(String key, Class<T> type) {
        return setting(key, ValueType.optional(type), Optional.empty());
    }

    /**
     * Returns a typed handle on all keys that begin with the prefix and a dot: a record, or an interface. It changes as a whole
     * or, where any part is at fault, not at all: no reader sees half of a transaction. An interface's {@code getSize()}, or its Kotlin
     * property {@code size}, reads the key {@code size} unless there is a key {@code getSize}; likewise {@code isEnabled()}.
     *
     * @param prefix empty for all keys
     * @param type a record or interface each part of which has a default; see docs/reference/syntax.md
     * @throws IllegalArgumentException where that type cannot be bound; the message has all reasons
     */
    public <T> Setting<T> bind(String prefix, Class<T> type) {
        return repeated(prefix, type, Binder.class, () -> hub().bind(layers, prefix, Binder.of(type)));
    }

    /** As {@link #bind(String, Class)}, with decoders of the application for parts of the record. */
    public <T> Setting<T> bind(String prefix, Class<T> type, Decoders decoders) {
        return repeated(prefix, type, decoders, () -> hub().bind(layers, prefix, Binder.of(type, decoders)));
    }

    /** As {@link #bind(String, Class)}, for a record whose parts have their defaults from an instance. */
    public <T extends Record> Setting<T> bind(String prefix, T defaults) {
        return repeated(prefix, defaults.getClass(), defaults, () -> hub().bind(layers, prefix, Binder.of(defaults)));
    }

    /** As {@link #bind(String, Record)}, with decoders of the application for parts of the record. */
    public <T extends Record> Setting<T> bind(String prefix, T defaults, Decoders decoders) {
        return repeated(prefix, decoders, defaults, () -> hub().bind(layers, prefix, Binder.of(defaults, decoders)));
    }

    @Override
    public <T> Flag<T> flag(String name, Class<T> type, T fallback) {
        return hub().flag(layers, name, type, fallback);
    }

    private <T> Setting<T> repeated(String name, Object type, Object detail, Supplier<Setting<T>> make) {
        return hub().known().repeated(layers, name, type, detail, make);
    }

    private SettingHub hub() {
        return instance.reads().settings();
    }

    /** Where the value of a key comes from, since when, and who was told. */
    public Explanation explain(String key) {
        return PlatformThreads.get(() -> Explanation.of(instance, layers, key));
    }
}
