package dev.confab.settings;

import dev.confab.internal.settings.TypeDecoder;
import dev.confab.internal.settings.ValueTypeAccess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a text of the configuration means: a type with its decoder. Immutable; equal for the same built-in type, and for the same
 * decoder object.
 */
public final class ValueType<T> {

    static {
        ValueTypeAccess.TYPE.register(ValueType::decoder);
    }

    private final TypeDecoder<T> decoder;

    private ValueType(TypeDecoder<T> decoder) {
        this.decoder = decoder;
    }

    /**
     * The type of that class: a text, a number, a boolean, an enum, {@link java.time.Duration}, {@link ByteSize}, {@link
     * java.time.Instant}, {@link java.time.LocalDate}, {@link java.net.URI}, {@link java.util.UUID}, {@link
     * java.util.regex.Pattern} or {@link java.nio.file.Path}.
     *
     * @throws IllegalArgumentException for any other class
     */
    public static <T> ValueType<T> of(Class<T> type) {
        return new ValueType<>(TypeDecoder.of(type));
    }

    /** A type of the application. Two are equal that have one name and the same decoder object. */
    public static <T> ValueType<T> of(String name, Decoder<T> decoder) {
        return new ValueType<>(TypeDecoder.of(name, decoder));
    }

    /** {@code a, b, c}: elements between commas, stripped; a backslash before a comma or a backslash takes it as it is. */
    public static <E> ValueType<List<E>> listOf(ValueType<E> element) {
        return new ValueType<>(TypeDecoder.listOf(element.decoder));
    }

    /** As {@link #listOf(ValueType)}. */
    public static <E> ValueType<List<E>> listOf(Class<E> element) {
        return listOf(of(element));
    }

    /** As {@link #listOf(ValueType)}, each element once, in the order of the text. */
    public static <E> ValueType<Set<E>> setOf(ValueType<E> element) {
        return new ValueType<>(TypeDecoder.setOf(element.decoder));
    }

    /** As {@link #setOf(ValueType)}. */
    public static <E> ValueType<Set<E>> setOf(Class<E> element) {
        return setOf(of(element));
    }

    /** {@code a=1, b=2}: as a list of entries, each key once, in the order of the text. */
    public static <K, V> ValueType<Map<K, V>> mapOf(ValueType<K> key, ValueType<V> value) {
        return new ValueType<>(TypeDecoder.mapOf(key.decoder, value.decoder));
    }

    /** As {@link #mapOf(ValueType, ValueType)}. */
    public static <K, V> ValueType<Map<K, V>> mapOf(Class<K> key, Class<V> value) {
        return mapOf(of(key), of(value));
    }

    /** A value that may be missing: where no key is set, and where the text is blank. */
    public static <E> ValueType<Optional<E>> optional(ValueType<E> element) {
        return new ValueType<>(TypeDecoder.optional(element.decoder));
    }

    /** As {@link #optional(ValueType)}. */
    public static <E> ValueType<Optional<E>> optional(Class<E> element) {
        return optional(of(element));
    }

    /**
     * Reads a text as a setting of this type reads its value. Placeholders are not resolved.
     *
     * @throws RuntimeException what the decoder throws for a bad text; an {@code IllegalArgumentException} for the built-in types
     */
    public T decode(String text) {
        return decoder.decode(text);
    }

    /** Its name, for messages. */
    public String name() {
        return decoder.toString();
    }

    private TypeDecoder<T> decoder() {
        return decoder;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ValueType<?> that && decoder.equals(that.decoder);
    }

    @Override
    public int hashCode() {
        return decoder.hashCode();
    }

    /** Its name. */
    @Override
    public String toString() {
        return name();
    }
}
