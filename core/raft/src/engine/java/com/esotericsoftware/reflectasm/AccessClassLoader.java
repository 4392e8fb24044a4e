package com.esotericsoftware.reflectasm;

import org.jspecify.annotations.NullMarked;

/**
 * Takes the place of the class of this name in ReflectASM, with which Kryo 4 generates classes that call constructors and read fields.
 * Those lie outside the module {@code dev.confab} and cannot reach into it. This one refuses, and Kryo then uses reflection. See {@code
 * docs/internals/engine.md}.
 */
@NullMarked
final class AccessClassLoader extends ClassLoader {

    private AccessClassLoader() {}

    @SuppressWarnings("DoNotCallSuggester") // ReflectASM calls it
    static AccessClassLoader get(Class<?> type) {
        throw new UnsupportedOperationException("no class is generated for " + type);
    }
}
