package dev.confab.settings;

import dev.confab.internal.settings.FixedFlags;
import java.util.Map;

/** Gives out {@linkplain Flag feature flags}. Each map and each layered map of a node or a client is one. Thread-safe. */
public interface Flags {

    /**
     * Returns flags that belong to no node and never change: for tests.
     *
     * @param values by key, as a namespace has them: the rules at {@code flags.<name>}, and any lists that they name. Rules with a mistake
     *     make {@link #flag} throw
     */
    static Flags of(Map<String, String> values) {
        return new FixedFlags(values);
    }

    /**
     * Returns the flag whose rules are the value of {@code flags.<name>}, in any spelling.
     *
     * @param type one of those of {@link ValueType#of(Class)}
     * @param fallback what everybody gets while no layer has the key, and until one has good rules
     * @throws IllegalArgumentException for another type
     */
    <T> Flag<T> flag(String name, Class<T> type, T fallback);
}
