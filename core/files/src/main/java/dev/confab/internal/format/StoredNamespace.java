package dev.confab.internal.format;

import dev.confab.internal.state.seal.SealedText;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
        Optional<String> comparable = SealedText.isSealed(text) && !SealedText.isSealed(value)
                ? cluster.open(name, key, text)
                : Optional.of(text);
        return comparable
                .map(stored -> stored.equals(value) ? Match.SAME : Match.OTHER)
                .orElse(Match.UNKNOWN);
    }
}
