package dev.confab.internal.settings;

import dev.confab.internal.concurrent.Retry;
import org.jspecify.annotations.Nullable;

/** A text's value, or why it has none; found out by the first that asks, while others wait. Thread-safe. */
final class DecodedValue<T> {

    private final TypeDecoder<T> type;
    private final String text;
    private @Nullable T value;
    private @Nullable String refusal;
    private String threw = "";

    DecodedValue(TypeDecoder<T> type, String text) {
        this.type = type;
        this.text = text;
    }

    boolean isOf(String other) {
        return text.equals(other);
    }

    /**
     * @param secret key and namespace of a sealed value in the text, or null
     * @throws IllegalArgumentException if it has none
     */
    synchronized T get(@Nullable String secret) {
        T known = value;
        if (known == null && refusal == null) {
            try {
                known = value = type.decode(text);
            } catch (Throwable e) { // whatever a decoder throws: the node and the other settings go on
                Retry.rethrowShortage(e);
                refusal = type.refusal(text, e);
                threw = BindingError.threw(e);
            }
        }
        if (known == null) {
            throw new IllegalArgumentException(secret == null ? refusal : type.refusalOfSecret(threw, secret));
        }
        return known;
    }
}
