package dev.confab.internal.options;

import dev.confab.format.ConfigFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The options of one source, such as the variables or a file, in each spelling that Spring Boot takes. Immutable. */
public final class OptionTexts {

    /** In a value of a file, this stands for the file's directory, so that a directory of options and certificates can be copied. */
    private static final String DIRECTORY = "${config.directory}";

    static final String VARIABLE_PREFIX = "CONFAB_";

    private static final int INDEX_DIGITS_MAX = 9;

    private final String prefix;
    private final SortedMap<String, String> values = new TreeMap<>();
    private final Map<String, String> byFoldedName = new HashMap<>();
    private final Map<String, SortedMap<Integer, String>> listsByFoldedName = new HashMap<>();

    private OptionTexts(String prefix, Map<String, String> all) {
        this.prefix = prefix;
        for (Map.Entry<String, String> entry : all.entrySet()) {
            if (entry.getKey().startsWith(prefix)) {
                values.put(entry.getKey(), entry.getValue());
                index(folded(entry.getKey().substring(prefix.length())), entry.getValue());
            }
        }
    }

    /** Takes those that begin with {@code confab.}. */
    public static OptionTexts ofProperties(Map<String, String> properties) {
        return new OptionTexts(OptionTable.PREFIX, properties);
    }

    /** Takes those that begin with {@code CONFAB_}. */
    public static OptionTexts ofVariables(Map<String, String> variables) {
        return new OptionTexts(VARIABLE_PREFIX, variables);
    }

    /** Reads a file of options, and puts its directory in place of {@link #DIRECTORY}. Links are not followed: a mounted Secret replaces their target. */
    public static Map<String, String> read(Path file) {
        if (Files.isDirectory(file)) {
            throw new IllegalArgumentException(
                    "expected a file of options, such as " + file.resolve("confab.properties") + ", found a directory");
        }
        String directory = String.valueOf(file.toAbsolutePath().getParent());
        Map<String, String> properties = new LinkedHashMap<>();
        for (Map.Entry<String, String> entry : ConfigFile.read(file).entrySet()) {
            if (directory.contains(",") && entry.getValue().contains(DIRECTORY)) {
                throw new IllegalArgumentException("expected a path without a comma for " + DIRECTORY + ", since commas"
                        + " separate the items of a list, found " + directory + "; move or rename that directory");
            }
            properties.put(entry.getKey(), entry.getValue().replace(DIRECTORY, directory));
        }
        return properties;
    }

    /** Returns a name without what Spring Boot ignores in it, so that all its spellings are equal. */
    public static String folded(String name) {
        StringBuilder folded = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            if ("-_.[]".indexOf(name.charAt(i)) < 0) {
                folded.append(name.charAt(i));
            }
        }
        return folded.toString().toLowerCase(Locale.ROOT);
    }

    /** Returns the variable of an option whose name is without {@code confab.}. */
    static String variable(String name) {
        return VARIABLE_PREFIX + name.replace('.', '_').replace('-', '_').toUpperCase(Locale.ROOT);
    }

    /** Returns the value of the option, also a blank one; of a list with indexes, the items with commas between them. */
    public Optional<String> find(String name) {
        Optional<String> value = findValue(name);
        SortedMap<Integer, String> items = list(folded(name));
        return value.isPresent() || items == null ? value : Optional.of(String.join(",", items.values()));
    }

    /** As {@link #find}, for an entry of a map: the label {@code zone2} is no item of {@code zone}. */
    Optional<String> findValue(String name) {
        String exact = values.get(isOfVariables() ? variable(name) : prefix + name);
        return Optional.ofNullable(exact != null ? exact : byFoldedName.get(folded(name)));
    }

    /** Throws an {@link IllegalArgumentException} if a name resembles an option, but is none. */
    public void refuseMistyped() {
        OptionNames.WITHOUT_DOTS.requireKnown(OptionNames.WITHOUT_DOTS.mistyped(namesWithValue()));
    }

    /** The keys of the map of that name. */
    List<String> keysOf(String map) {
        String beginning = isOfVariables() ? variable(map + ".") : prefix + map + ".";
        return values.keySet().stream()
                .filter(name -> name.startsWith(beginning))
                .map(name -> name.substring(beginning.length()))
                .map(key -> isOfVariables() ? key.toLowerCase(Locale.ROOT) : key)
                .toList();
    }

    /** The names that have a value, as they are written, sorted. */
    List<String> namesWithValue() {
        return values.keySet().stream()
                .filter(name -> !values.getOrDefault(name, "").isEmpty())
                .toList();
    }

    /** Returns the names that set none of those options, whose names are folded. */
    List<String> namesOtherThan(Set<String> options) {
        List<String> others = new ArrayList<>();
        for (String name : values.keySet()) {
            String own = folded(name.substring(prefix.length()));
            String list = own.substring(0, indexStart(own));
            if (!options.contains(own) && !(options.contains(list) && list(list) != null)) {
                others.add(name);
            }
        }
        return others;
    }

    /** Returns where the digits at the end of a name begin. */
    private static int indexStart(String name) {
        int start = name.length();
        while (start > 0 && Character.isDigit(name.charAt(start - 1))) {
            start--;
        }
        return start;
    }

    /** Variables make a list only from index 0 on: a script may well have a {@code CONFAB_NODE_1} of its own. */
    private @Nullable SortedMap<Integer, String> list(String folded) {
        SortedMap<Integer, String> items = listsByFoldedName.get(folded);
        return items == null || (isOfVariables() && !items.containsKey(0)) ? null : items;
    }

    private void index(String name, String value) {
        byFoldedName.put(name, value);
        int start = indexStart(name);
        if (start < name.length() && name.length() - start <= INDEX_DIGITS_MAX) {
            listsByFoldedName
                    .computeIfAbsent(name.substring(0, start), any -> new TreeMap<>())
                    .put(Integer.valueOf(name.substring(start)), value);
        }
    }

    private boolean isOfVariables() {
        return prefix.equals(VARIABLE_PREFIX);
    }
}
