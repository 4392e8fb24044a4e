package dev.confab.settings;

import dev.confab.internal.settings.SecretOrigins;

/**
 * A setting's value and where it comes from, both of one moment. Immutable.
 *
 * @param origin of a value that was kept because a later one was rejected, that of the one kept
 */
public record Reading<T>(T value, Origin origin) {

    /** Without the value, if that was made of a sealed one. */
    @Override
    public String toString() {
        boolean isSecret = origin != null && SecretOrigins.contains(origin);
        return "Reading[value=" + (isSecret ? "<sealed>" : value) + ", origin=" + origin + "]";
    }
}
