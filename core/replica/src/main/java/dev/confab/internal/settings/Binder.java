package dev.confab.internal.settings;

import dev.confab.internal.access.ApiAccess;
import dev.confab.settings.Decoders;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes a record, or an implementation of an interface, out of all keys under a prefix. What reflection has to find out is found
 * out once, when it is made. Immutable.
 */
public final class Binder<T> {

    /** What a binder needs of {@link Decoders}. */
    public static final ApiAccess<Function<Decoders, Map<Class<?>, TypeDecoder<?>>>> DECODERS =
            ApiAccess.to(Decoders.class);

    private final Class<T> type;
    private final Map<Class<?>, TypeDecoder<?>> decoders;
    private final ComponentReader shape;
    private final T defaults;

    private Binder(Class<T> type, Map<Class<?>, TypeDecoder<?>> decoders, @Nullable T given) {
        this.type = type;
        this.decoders = decoders;
        this.shape = TypeReader.read(type, decoders, given != null);
        Resolution<T> unset = bind(EffectiveTexts.none(), "", given);
        if (unset instanceof Resolution.Failed<T> failed) {
            throw new IllegalArgumentException(failed.faults().stream()
                    .map(BindingError::toString)
                    .collect(Collectors.joining("\n  ", type.getName() + " cannot be bound:\n  ", "")));
        }
        this.defaults = ((Resolution.Made<T>) unset).value();
    }

    /**
     * Returns the binder of a record or interface each part of which has a default.
     *
     * @throws IllegalArgumentException where it cannot be bound; the message has all reasons
     */
    public static <T> Binder<T> of(Class<T> type) {
        return new Binder<>(type, Map.of(), null);
    }

    /** As {@link #of(Class)}, with decoders of the application. */
    public static <T> Binder<T> of(Class<T> type, Decoders decoders) {
        return new Binder<>(type, DECODERS.get().apply(decoders), null);
    }

    /** Returns the binder of a record whose parts have their defaults from that instance. */
    public static <T extends Record> Binder<T> of(T defaults) {
        return over(defaults, Map.of());
    }

    /** As {@link #of(Record)}, with decoders of the application. */
    public static <T extends Record> Binder<T> of(T defaults, Decoders decoders) {
        return over(defaults, DECODERS.get().apply(decoders));
    }

    private static <T extends Record> Binder<T> over(T defaults, Map<Class<?>, TypeDecoder<?>> decoders) {
        @SuppressWarnings("unchecked") // a record has no subclasses
        Class<T> type = (Class<T>) defaults.getClass();
        return new Binder<>(type, decoders, defaults);
    }

    /** Whether both make the same of equal texts, but for their defaults. */
    boolean readsAs(Binder<?> other) {
        return type == other.type && decoders.equals(other.decoders);
    }

    Class<T> type() {
        return type;
    }

    /** The value where no key is set. */
    T defaults() {
        return defaults;
    }

    /** @param prefix with or without a dot at its end; empty for all keys */
    Resolution<T> bind(EffectiveTexts texts, String prefix) {
        return bind(texts, prefix, defaults);
    }

    private Resolution<T> bind(EffectiveTexts texts, String prefix, @Nullable T given) {
        ComponentTexts parts = new ComponentTexts(texts);
        Object made = shape.read(KeyNames.prefix(prefix), given, parts);
        return parts.resolution(type.cast(made), KeyNames.allBelow(prefix));
    }

    /** The type. */
    @Override
    public String toString() {
        return "Binder[" + type.getName() + "]";
    }
}
