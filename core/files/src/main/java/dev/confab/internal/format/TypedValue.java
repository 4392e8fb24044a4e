package dev.confab.internal.format;

/**
 * A key of a file, the text that an import stores for it, and its type in the file. Immutable.
 *
 * @param hasDottedName whether a dot of the key is part of a name in the file, and no nesting
 */
public record TypedValue(String key, String text, ScalarType type, boolean hasDottedName) {

    static TypedValue of(String key, Scalar value) {
        return new TypedValue(key, value.text(), value.type(), value.hasDottedName());
    }

    /** Without the text, which may be a secret. */
    @Override
    public String toString() {
        return key + ": " + type;
    }
}
