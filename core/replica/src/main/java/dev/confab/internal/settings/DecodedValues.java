package dev.confab.internal.settings;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.confab.internal.concurrent.Lazy;

/**
 * What texts were decoded to by our own decoders, so that all settings decode each version once. Bounded by characters. Thread-safe;
 * values are shared, so they are immutable. A decoder that takes its time keeps those waiting who want the same text as the same
 * type, and nobody else: it does not run inside the cache, which would lock others out.
 */
final class DecodedValues {

    /** How many characters of texts are remembered, with {@link #ENTRY_CHARS} more for each. */
    static final long CHARS_MAX = 4L * 1024 * 1024;

    private static final int ENTRY_CHARS = 64;

    private final Lazy<Cache<Key, DecodedValue<?>>> cache = new Lazy<>(() -> Caffeine.newBuilder()
            .maximumWeight(CHARS_MAX)
            .weigher((Key key, DecodedValue<?> value) -> key.text().length() + ENTRY_CHARS)
            .executor(Runnable::run)
            .build());

    private record Key(TypeDecoder<?> type, String text) {}

    /** Returns the one that is remembered, or a new one. */
    <T> DecodedValue<T> of(TypeDecoder<T> type, String text) {
        DecodedValue<?> decoded = cache.get().get(new Key(type, text), key -> new DecodedValue<>(type, text));
        @SuppressWarnings("unchecked") // it was put in under that type
        DecodedValue<T> own = (DecodedValue<T>) decoded;
        return own;
    }
}
