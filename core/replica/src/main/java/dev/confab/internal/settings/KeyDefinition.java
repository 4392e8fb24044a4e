package dev.confab.internal.settings;

import dev.confab.internal.replica.LayeredValues;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One key's text, decoded as a type. Equal by key and type. */
final class KeyDefinition<T> implements SettingDefinition<T> {

    /** A text that is no longer, without a placeholder, is decoded in no time by the decoders that are ours. */
    private static final int LIGHT_CHARS_MAX = 1_024;

    private final String key;
    private final TypeDecoder<T> type;
    private final ComponentReader part;
    private final DecodedValues decoded;
    private final AtomicReference<@Nullable DecodedValue<T>> last = new AtomicReference<>();

    KeyDefinition(String key, TypeDecoder<T> type, DecodedValues decoded) {
        this.key = key;
        this.type = type;
        this.part = type.part();
        this.decoded = decoded;
    }

    @Override
    public String name() {
        return key;
    }

    @Override
    public Resolution<T> make(EffectiveTexts texts) {
        return isOneText() ? makeOfText(texts) : makeOfParts(key, part, texts);
    }

    /** Whether it cannot have keys of its own for each of several values. */
    private boolean isOneText() {
        return part.unwrapped() instanceof ComponentReader.Scalar;
    }

    private Resolution<T> makeOfText(EffectiveTexts texts) {
        List<String> found = texts.spellings(key, key::equals);
        found = found.isEmpty() ? texts.spellings(key) : found;
        if (found.isEmpty()) {
            return new Resolution.Unset<>();
        }
        String one = found.get(0);
        try {
            if (found.size() > 1) {
                throw new IllegalArgumentException(
                        "expected one of " + one + " and " + found.get(1) + ", both are set");
            }
            if (!type.isText() && texts.isEmptyVariable(one)) {
                throw new IllegalArgumentException(BindingError.NOTHING);
            }
            T value = decoded(Objects.requireNonNull(texts.text(one)))
                    .get(texts.secrets().secretIn(one));
            return new Resolution.Made<>(value, texts.origin(one));
        } catch (IllegalArgumentException e) {
            return new Resolution.Failed<>(List.of(new BindingError(one, BindingError.reason(e))), Set.of(one));
        }
    }

    @SuppressWarnings("unchecked") // the part of a type makes its values
    static <T> Resolution<T> makeOfParts(String key, ComponentReader part, EffectiveTexts texts) {
        ComponentTexts parts = new ComponentTexts(texts);
        return part.isSet(key, parts)
                ? parts.resolution((T) part.read(key, null, parts), key)
                : new Resolution.Unset<>();
    }

    /** What a decoder or an enum of the application made is remembered here, and goes with the settings that use it. */
    private DecodedValue<T> decoded(String text) {
        return type.isBuiltIn()
                ? decoded.of(type, text)
                : last.updateAndGet(
                        known -> known != null && known.isOf(text) ? known : new DecodedValue<>(type, text));
    }

    @Override
    public boolean isLight(LayeredValues present) {
        return type.isTrusted()
                && isOneText()
                && present.keys().spellings(key).stream()
                        .map(present.values()::value)
                        .allMatch(text -> text != null && text.length() <= LIGHT_CHARS_MAX && !Placeholders.isIn(text));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof KeyDefinition<?> that && key.equals(that.key) && type.equals(that.type);
    }

    @Override
    public int hashCode() {
        return Objects.hash(key, type);
    }
}
