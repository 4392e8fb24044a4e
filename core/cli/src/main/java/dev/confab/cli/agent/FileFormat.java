package dev.confab.cli.agent;

import dev.confab.internal.format.PropertiesWriter;
import dev.confab.internal.format.YamlWriter;
import dev.confab.internal.json.Json;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** The formats in which the agent writes several keys. */
enum FileFormat {
    JSON,
    YAML,
    PROPERTIES,
    ENV;

    /** @throws IllegalArgumentException if the name has no known extension */
    static FileFormat of(String file) {
        return switch (file.substring(Math.max(0, file.lastIndexOf('.'))).toLowerCase(Locale.ROOT)) {
            case ".json" -> JSON;
            case ".yaml", ".yml" -> YAML;
            case ".properties" -> PROPERTIES;
            case ".env" -> ENV;
            default ->
                throw new IllegalArgumentException(
                        "--to must be a file that ends with .json, .yaml, .yml, .properties or .env, was " + file
                                + "; for the text of one key, add --key KEY");
        };
    }

    boolean hasTypes() {
        return this == JSON || this == YAML;
    }

    /** @throws RejectedException if a key has no place in this format */
    String write(Map<String, Object> values) {
        return switch (this) {
            case JSON -> Json.indented(nested(values));
            case YAML -> YamlWriter.write(nested(values));
            case PROPERTIES -> PropertiesWriter.write(texts(values));
            case ENV -> EnvWriter.write(texts(values));
        };
    }

    private static Map<String, Object> nested(Map<String, Object> values) {
        KeyTree tree = new KeyTree();
        values.forEach(tree::add);
        return tree.toMap();
    }

    private static Map<String, String> texts(Map<String, Object> values) {
        Map<String, String> texts = new LinkedHashMap<>();
        values.forEach((key, value) -> texts.put(key, value.toString()));
        return texts;
    }
}
