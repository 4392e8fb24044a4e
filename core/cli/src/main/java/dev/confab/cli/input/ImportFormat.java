package dev.confab.cli.input;

import dev.confab.cli.TextInput;
import dev.confab.format.ConfigFormat;
import dev.confab.internal.format.ParsedFile;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Consumer;

/** A format of {@code confab import}. */
public enum ImportFormat {
    PROPERTIES,
    YAML,
    JSON,
    HOCON,
    ENV;

    /** Returns the format that the file's name stands for. {@code .env.json} is JSON. */
    public static ImportFormat of(Path file) {
        String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        if (name.matches(".*\\.env|\\.env\\.(?!(.*\\.)?(properties|ya?ml|json)$).*")) {
            return ENV;
        }
        return name.matches(".*\\.(conf|hocon)")
                ? HOCON
                : valueOf(TextInput.format(file, null, "properties, yaml, json, hocon or env")
                        .name());
    }

    /** The library's format that has types and comments if this one has. */
    public ConfigFormat similar() {
        return this == HOCON ? ConfigFormat.JSON : this == ENV ? ConfigFormat.PROPERTIES : ConfigFormat.valueOf(name());
    }

    /** Parses a file's text. The encoding is for the files that it includes. */
    public ParsedFile read(Path file, String text, Charset encoding, Consumer<String> warn) {
        String name = file.toString();
        return switch (this) {
            case ENV -> ParsedFile.readLeniently(name, new EnvFile(name).toYaml(text, warn), ConfigFormat.YAML, warn);
            case HOCON -> new HoconFile(new HoconSources(file, encoding, warn)).read(text);
            default -> ParsedFile.readLeniently(name, text, similar(), warn);
        };
    }

    /** For a value in which the file's own format sees no variable. */
    static void warnOfText(String key, String value, Consumer<String> warn) {
        if (value.contains("${")) {
            warn.accept(key + " contains ${ as text, which a setting takes for a placeholder; write $${ if it is none");
        }
    }
}
