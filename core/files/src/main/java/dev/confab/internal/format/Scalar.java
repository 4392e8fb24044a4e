package dev.confab.internal.format;

import org.jspecify.annotations.Nullable;

/**
 * A value as written, and where. Immutable.
 *
 * @param span null if the file has no place for another value, as with an empty list
 * @param hasDottedName whether a dot of its key is part of a name in the file, and no nesting
 */
record Scalar(String text, Position at, @Nullable Span span, ScalarType type, boolean hasDottedName) implements Tree {

    Scalar(String text, Position at) {
        this(text, at, null, ScalarType.TEXT, false);
    }

    Scalar withType(ScalarType other) {
        return new Scalar(text, at, span, other, hasDottedName);
    }

    Scalar withDottedName() {
        return new Scalar(text, at, span, type, true);
    }
}
