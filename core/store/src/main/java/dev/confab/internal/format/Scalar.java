package dev.confab.internal.format;

import org.jspecify.annotations.Nullable;

/**
 * A value as written, and where. Immutable.
 *
 * @param span null if the file has no place for another value, as with an empty list
 */
record Scalar(String text, Position at, @Nullable Span span, ScalarType type) implements Tree {

    Scalar(String text, Position at) {
        this(text, at, null, ScalarType.TEXT);
    }

    Scalar withType(ScalarType other) {
        return new Scalar(text, at, span, other);
    }
}
