package dev.confab.internal.format;

import dev.confab.internal.state.seal.SealedText;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The values of one namespace, for comparing them with those of a file. Confined to one thread. */
final class StoredNamespace {

    /** Whether a key has a value. */
    enum Match {
        SAME,
        OTHER,
        /** The stored value is sealed, and there is no key for it. */
        UNKNOWN
    }

    private final String name;
    private final StoredValues cluster;
    private final Map<String, String> texts;

    StoredNamespace(String name, StoredValues cluster) {
        this.name = name;
        this.cluster = cluster;
        this.texts = cluster.values(name);
    }

    String name() {
        return name;
    }

    Set<String> keys() {
        return texts.keySet();
    }

    /** A value that is sealed in the file is compared by its text, as a write does. */
    Match compare(String key, String value) {
        String text = texts.get(key);
        if (text == null) {
            return Match.OTHER;
        }
        String stored = SealedText.isSealed(value) ? text : plaintext(key);
        if (stored == null) {
            return Match.UNKNOWN;
        }
        return stored.equals(value) ? Match.SAME : Match.OTHER;
    }

    /** Null if the key is missing, or sealed and cannot be opened. */
    @Nullable
    String plaintext(String key) {
        String text = texts.get(key);
        return text != null && SealedText.isSealed(text)
                ? cluster.open(name, key, text).orElse(null)
                : text;
    }
}
