package dev.confab.internal.format;

import dev.confab.format.ConfigFormat;
import java.util.List;
import java.util.Set;

/**
 * A key of a file, the text that an import stores for it, and its type in the file. Immutable.
 *
 * @param hasDottedName whether a dot of the key is part of a name in the file, and no nesting
 */
public record TypedValue(String key, String text, ScalarType type, boolean hasDottedName) {

    /** Reads what {@link ConfigFormat#parse} does, with the types. A properties file has no types, so its result is empty. */
    public static List<TypedValue> read(SourceText source, ConfigFormat format, Set<String> profiles) {
        if (format == ConfigFormat.PROPERTIES) {
            return List.of();
        }
        List<Document> documents = format == ConfigFormat.JSON ? JsonReader.read(source) : YamlReader.read(source);
        return ProfileFilter.scalars(source, documents, profiles).entrySet().stream()
                .map(entry -> new TypedValue(
                        entry.getKey(),
                        entry.getValue().text(),
                        entry.getValue().type(),
                        entry.getValue().hasDottedName()))
                .toList();
    }

    /** Without the text, which may be a secret. */
    @Override
    public String toString() {
        return key + ": " + type;
    }
}
