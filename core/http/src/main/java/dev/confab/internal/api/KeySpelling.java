package dev.confab.internal.api;

import java.util.Locale;

/** Compares keys as settings and Spring do, for which {@code pool.maxSize} is {@code pool.max-size}. */
public final class KeySpelling {

    private KeySpelling() {}

    /** Returns the key in lower case, without dashes and underscores, and with dots for brackets. */
    public static String folded(String key) {
        return key.toLowerCase(Locale.ROOT)
                .replace("-", "")
                .replace("_", "")
                .replace("]", "")
                .replace('[', '.');
    }
}
