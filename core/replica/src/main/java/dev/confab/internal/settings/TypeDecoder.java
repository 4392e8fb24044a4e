package dev.confab.internal.settings;

import dev.confab.internal.seal.WithheldException;
import dev.confab.settings.Decoder;
import dev.confab.settings.ValueType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Decodes the texts of one {@link ValueType}. Immutable; equal for the same built-in type, and for the same decoder object.
 */
public final class TypeDecoder<T> {

    /** Texts that are shorter are words of every message. */
    private static final int TOLD_CHARS_MIN = 4;

    private final String name;
    private final Object identity;
    private final Decoder<T> decoder;
    private final boolean isTrusted;

    /** A decoder that has an equals of its own is not asked: types are compared where code of the application must not run. */
    private record Own(String name, Decoder<?> decoder) {

        @Override
        public boolean equals(Object other) {
            return other instanceof Own that && name.equals(that.name) && decoder == that.decoder;
        }

        @Override
        public int hashCode() {
            return 31 * name.hashCode() + System.identityHashCode(decoder);
        }
    }

    private TypeDecoder(String name, Object identity, Decoder<T> decoder, boolean isTrusted) {
        this.name = name;
        this.identity = identity;
        this.decoder = decoder;
        this.isTrusted = isTrusted;
    }

    static <T> TypeDecoder<T> of(ValueType<T> type) {
        return ValueTypeAccess.TYPE.get().decoder(type);
    }

    /** @throws IllegalArgumentException unless it is one of {@link ScalarTypes} */
    public static <T> TypeDecoder<T> of(Class<T> type) {
        Class<T> wrapped = ScalarTypes.wrapped(type);
        Decoder<T> decoder = ScalarTypes.of(wrapped);
        if (decoder == null) {
            throw new IllegalArgumentException("no decoder is known for " + type.getName()
                    + "; use bind(prefix, type) for a record or interface, ValueType.listOf, setOf or mapOf for"
                    + " several values, or give a decoder");
        }
        return new TypeDecoder<>(wrapped.getSimpleName(), wrapped, decoder, true);
    }

    /** A type of the application. Two are equal that have one name and the same decoder object. */
    public static <T> TypeDecoder<T> of(String name, Decoder<T> decoder) {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(decoder, "decoder");
        return new TypeDecoder<>(name, new Own(name, decoder), decoder, false);
    }

    /** {@code a, b, c}: elements between commas, stripped; a backslash before a comma or a backslash takes it as it is. */
    public static <E> TypeDecoder<List<E>> listOf(TypeDecoder<E> element) {
        return element.within("List", text -> Collections.unmodifiableList(element.decodeAll(text, new ArrayList<>())));
    }

    /** As {@link #listOf(TypeDecoder)}, each element once, in the order of the text. */
    public static <E> TypeDecoder<Set<E>> setOf(TypeDecoder<E> element) {
        return element.within(
                "Set", text -> Collections.unmodifiableSet(element.decodeAll(text, new LinkedHashSet<>())));
    }

    /** {@code a=1, b=2}: as a list of entries, each key once, in the order of the text. */
    public static <K, V> TypeDecoder<Map<K, V>> mapOf(TypeDecoder<K> key, TypeDecoder<V> value) {
        return new TypeDecoder<>(
                "Map<" + key.name + ", " + value.name + ">",
                List.of("Map", key, value),
                text -> entries(key, value, text),
                key.isTrusted && value.isTrusted);
    }

    /** A value that may be missing: where no key is set, and where the text is blank. */
    public static <E> TypeDecoder<Optional<E>> optional(TypeDecoder<E> element) {
        return element.within(
                "Optional", text -> text.isBlank() ? Optional.empty() : Optional.of(element.decode(text)));
    }

    /** See {@link Decoder#decode}; throws also where that returns null. */
    public T decode(String text) {
        T value = decoder.decode(text);
        if (value == null) {
            throw new IllegalArgumentException(
                    "the decoder of " + name + " returned null; it must return a value or throw");
        }
        return value;
    }

    /** The reason of a refusal: a decoder of the application may have put the text into its message, or a book. */
    String refusal(String text, Throwable cause) {
        String reason = BindingError.reason(cause);
        boolean isTelling = !isTrusted && text.length() >= TOLD_CHARS_MIN;
        return isTelling ? BindingError.cut(reason.replace(text, "(the text)")) : reason;
    }

    /**
     * The reason of a refusal of a text with a secret in it. Even the messages of the JDK quote parts of a text.
     *
     * @param threw the class of the exception, from {@link BindingError#threw}
     */
    String refusalOfSecret(String threw, String secret) {
        return WithheldException.reason("expected " + name + (isTrusted ? "" : ", whose decoder " + threw), secret);
    }

    /** Whether no code of the application runs where a text is decoded. */
    boolean isTrusted() {
        return isTrusted;
    }

    /** Whether it refers to no class of the application, so that the node may keep it after the application has gone. */
    boolean isBuiltIn() {
        if (identity instanceof List<?> several) {
            return several.stream().skip(1).allMatch(each -> ((TypeDecoder<?>) each).isBuiltIn());
        }
        return identity instanceof Class<?> type && !type.isEnum();
    }

    /** Whether it is a text, or one that may be missing: what an empty text says something to. */
    boolean isText() {
        return identity == String.class
                || identity instanceof List<?> several
                        && several.get(0).equals("Optional")
                        && element(several, 1).isText();
    }

    /** How it is read where each of several values may have a key of its own. */
    ComponentReader part() {
        if (!(identity instanceof List<?> several)) {
            return new ComponentReader.Scalar(this);
        }
        ComponentReader last = element(several, several.size() - 1).part();
        return switch (several.get(0).toString()) {
            case "List" -> new ComponentReader.Indexed(last, false, this);
            case "Set" -> new ComponentReader.Indexed(last, true, this);
            case "Map" -> new ComponentReader.Named(element(several, 1), last, this);
            default -> new ComponentReader.Maybe(last, this);
        };
    }

    private static TypeDecoder<?> element(List<?> several, int at) {
        return (TypeDecoder<?>) several.get(at);
    }

    private <R> TypeDecoder<R> within(String outer, Decoder<R> outerDecoder) {
        return new TypeDecoder<>(outer + "<" + name + ">", List.of(outer, this), outerDecoder, isTrusted);
    }

    private <C extends java.util.Collection<T>> C decodeAll(String text, C into) {
        int at = 0;
        for (String element : ListText.elements(text)) {
            into.add(decodeElement(element, ",", at++));
        }
        return into;
    }

    private T decodeElement(String element, String separators, int at) {
        String text = ListText.unescape(element, separators);
        try {
            return decode(text);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("element " + at + ": " + refusal(text, e), e);
        }
    }

    private static <K, V> Map<K, V> entries(TypeDecoder<K> key, TypeDecoder<V> value, String text) {
        Map<K, V> entries = new LinkedHashMap<>();
        int at = 0;
        for (String element : ListText.elements(text)) {
            List<String> entry = ListText.entry(element);
            if (entry.isEmpty()) {
                throw new IllegalArgumentException("element " + at + ": expected key=value");
            }
            K decodedKey = key.decodeElement(entry.get(0), ",=", at);
            if (entries.put(decodedKey, value.decodeElement(entry.get(1), ",=", at)) != null) {
                throw new IllegalArgumentException("element " + at + ": expected each key once");
            }
            at++;
        }
        return Collections.unmodifiableMap(entries);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TypeDecoder<?> that && identity.equals(that.identity);
    }

    @Override
    public int hashCode() {
        return identity.hashCode();
    }

    /** The name of the type, for messages. */
    @Override
    public String toString() {
        return name;
    }
}
