package dev.confab.format;

import dev.confab.internal.format.Document;
import dev.confab.internal.format.JsonReader;
import dev.confab.internal.format.ProfileExpression;
import dev.confab.internal.format.ProfileFilter;
import dev.confab.internal.format.PropertiesReader;
import dev.confab.internal.format.PropertiesWriter;
import dev.confab.internal.format.SourceText;
import dev.confab.internal.format.SpringKeys;
import dev.confab.internal.format.Unflattener;
import dev.confab.internal.format.ValueReplacer;
import dev.confab.internal.format.YamlReader;
import dev.confab.internal.format.YamlWriter;
import dev.confab.internal.json.Json;
import dev.confab.internal.state.NameRules;
import dev.confab.internal.text.Escapes;
import dev.confab.internal.text.MissingCode;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/**
 * A way to write configuration down. Reading gives keys in file order; a document counts if its
 * {@code spring.config.activate.on-profile} is absent or matches the profiles, later documents override earlier ones: a list as a whole,
 * a key in whatever spelling. As in Spring Boot, the file may say which profiles are active ({@code spring.profiles.active}) if the
 * caller does not, and no profile at all means the profile {@code default}. Values are text as written: {@code 010}, {@code yes} and
 * {@code ${name}} stay what they are; null, an empty map and an empty list are the empty text. Thread-safe.
 */
public enum ConfigFormat {

    /** {@code .properties}, written in ASCII; {@code #---} between documents and {@code name[]=a,b} as in Spring Boot. */
    PROPERTIES("", "") {
        @Override
        List<Document> documents(SourceText source) {
            return PropertiesReader.read(source);
        }

        @Override
        String write(Map<String, String> map) {
            return PropertiesWriter.write(map);
        }
    },

    /** {@code .yml} and {@code .yaml}; reading needs SnakeYAML Engine on the class path. */
    YAML("org.snakeyaml.engine.v2.api.LoadSettings", "org.snakeyaml:snakeyaml-engine:3.2") {
        @Override
        List<Document> documents(SourceText source) {
            return YamlReader.read(source);
        }

        @Override
        String write(Map<String, String> map) {
            return YamlWriter.write(Unflattener.nest(map));
        }
    },

    /** {@code .json}, one object; reading needs the core of Jackson 3 on the class path. */
    JSON("tools.jackson.core.json.JsonFactory", "tools.jackson.core:jackson-core:3.3.1") {
        @Override
        List<Document> documents(SourceText source) {
            return JsonReader.read(source);
        }

        @Override
        String write(Map<String, String> map) {
            return Json.indented(Unflattener.nest(map));
        }
    };

    private final String libraryClass;
    private final String libraryCoordinates;

    ConfigFormat(String libraryClass, String libraryCoordinates) {
        this.libraryClass = libraryClass;
        this.libraryCoordinates = libraryCoordinates;
    }

    /**
     * The format that the extension of {@code file} stands for.
     *
     * @throws IllegalArgumentException if it stands for none
     */
    public static ConfigFormat of(Path file) {
        String name = String.valueOf(file.getFileName());
        return switch (name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT)) {
            case "properties" -> PROPERTIES;
            case "yml", "yaml" -> YAML;
            case "json" -> JSON;
            default ->
                throw new IllegalArgumentException(
                        "file must end with .properties, .yml, .yaml or .json, was " + name
                                + "; rename it, or read it with ConfigFile.read(file, format). Only confab import reads HOCON and .env files");
        };
    }

    /** Reads {@code text} under {@link FormatLimits#DEFAULTS}; see {@link #parse(String, String, Set, FormatLimits)}. */
    public Map<String, String> parse(String sourceName, String text, Set<String> profiles) {
        return parse(sourceName, text, profiles, FormatLimits.DEFAULTS);
    }

    /**
     * Reads {@code text} as a flat map in file order, which cannot be modified; a byte order mark at its start is skipped.
     *
     * @param sourceName the name of the text in messages
     * @param profiles the active profiles; none means those that the text names, or {@code default}, as in Spring Boot
     * @throws ConfigFormatException if the text is not of this format, passes a limit, holds half a surrogate pair, gives a key two
     *     values in one document, or depends on another file or on a condition other than {@code on-profile}
     * @throws IllegalStateException if the library that reads this format is missing or too old; the message says which
     */
    public Map<String, String> parse(String sourceName, String text, Set<String> profiles, FormatLimits limits) {
        profiles.forEach(ProfileExpression::requireName);
        SourceText source = SourceText.of(sourceName, text, limits);
        return Collections.unmodifiableMap(ProfileFilter.apply(source, read(source), profiles));
    }

    /** See {@link ConfigFile#profiles}. */
    Set<String> profiles(String sourceName, String text, FormatLimits limits) {
        return Collections.unmodifiableSet(ProfileFilter.named(read(SourceText.of(sourceName, text, limits))));
    }

    /** See {@link ConfigFile#replaceValues}. */
    String replaceValues(SourceText source, BinaryOperator<String> replacement) {
        UnaryOperator<String> spelling = this == PROPERTIES ? PropertiesWriter::value : Escapes::json;
        return ValueReplacer.replace(source, this::read, spelling, replacement);
    }

    /**
     * Writes {@code map} sorted by key, so that two exports can be compared line by line. YAML and JSON nest what can be nested
     * and keep flat keys elsewhere, for instance where {@code a} stands beside {@code a.b} or a list has gaps; all values are
     * text in quotes. Needs no library. Reading it gives the same map, if that is what one file can say: keys without control
     * characters, in one spelling each, and none that tells Spring Boot how to read ({@code spring.profiles.active}).
     *
     * @throws IllegalArgumentException if a key is empty, a key or value holds half a surrogate pair, or a key is a condition
     *     that would change what is read back ({@code spring.config.activate.*}, {@code spring.profiles})
     */
    public String render(Map<String, String> map) {
        return renderInOrder(new TreeMap<>(map));
    }

    /**
     * As {@link #render}, but reading it gives the keys in the order of {@code map}. In YAML and JSON a key stays flat if other keys stand
     * between it and its siblings. A {@code SortedMap} in natural order is written as by {@link #render}.
     */
    public String renderInOrder(Map<String, String> map) {
        map.forEach(ConfigFormat::checkEntry);
        return write(map);
    }

    abstract List<Document> documents(SourceText source);

    abstract String write(Map<String, String> map);

    private List<Document> read(SourceText source) {
        try {
            requireLibrary();
            return documents(source);
        } catch (LinkageError e) {
            throw MissingCode.wrongVersion("reading " + this, libraryCoordinates, e);
        }
    }

    private void requireLibrary() {
        try {
            if (!libraryClass.isEmpty()) {
                Class<?> library = Class.forName(libraryClass, false, ConfigFormat.class.getClassLoader());
                ConfigFormat.class
                        .getModule()
                        .addReads(library.getModule()); // it may be on the class path, and Confab a module
            }
        } catch (ClassNotFoundException e) {
            String module = this == YAML ? "org.snakeyaml.engine" : "tools.jackson.core";
            String inModule =
                    ConfigFormat.class.getModule().isNamed() ? ", and 'requires " + module + "' to your module" : "";
            throw new IllegalStateException(
                    "reading " + this + " needs " + libraryCoordinates + " on the class path; add that dependency"
                            + inModule,
                    e);
        }
    }

    private static void checkEntry(String key, String value) {
        if (key.isEmpty()) {
            throw new IllegalArgumentException("key must not be empty");
        }
        if (NameRules.indexOfUnpairedSurrogate(key) >= 0 || NameRules.indexOfUnpairedSurrogate(value) >= 0) {
            throw new IllegalArgumentException(
                    "key and value must be Unicode text, found half a surrogate pair at key " + key);
        }
        if (SpringKeys.isCondition(key)) {
            throw new IllegalArgumentException(
                    "key must not be a condition on the file it is written to, was " + key + "; remove the key");
        }
    }
}
