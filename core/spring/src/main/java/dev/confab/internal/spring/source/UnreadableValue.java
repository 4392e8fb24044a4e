package dev.confab.internal.spring.source;

import dev.confab.internal.replica.LayeredValues;
import dev.confab.sealing.SealedException;

/**
 * Stands for a value that this node cannot decrypt, and throws {@link SealedException} when it is used. The property source must not throw
 * itself: Spring Boot would ignore that in some look-ups and take a default password from a file, and the actuator reads all properties.
 * Immutable.
 */
record UnreadableValue(LayeredValues values, String key) implements CharSequence {

    SealedException failure() {
        return values.failure(key).orElseThrow();
    }

    @Override
    public int length() {
        throw failure();
    }

    @Override
    public char charAt(int index) {
        throw failure();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        throw failure();
    }

    @Override
    public String toString() {
        throw failure();
    }
}
