package dev.confab.internal.replica;

import java.util.Locale;

/**
 * What an application reads instead of a stored key. Immutable.
 *
 * @param name as whoever removes it knows it: a namespace, {@code POOL_SIZE}, {@code --pool.size}
 */
public record Hider(Kind kind, String name) {

    /** Other nodes get the names of these constants, and scripts their labels, so they must not change. */
    public enum Kind {
        LAYER,
        /** Another key of the same layer, such as {@code %prod.size} in Quarkus. */
        KEY,
        VARIABLE,
        ARGUMENT,
        SYSTEM_PROPERTY,
        PROPERTY_SOURCE,
        /** One that the program has given to {@code Overrides.of}. */
        OVERRIDE;

        public boolean isOutsideConfab() {
            return this != LAYER && this != KEY;
        }

        /** As in {@code system property}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** As in {@code the variable POOL_SIZE}. */
    @Override
    public String toString() {
        return "the " + kind.label() + " " + name;
    }
}
