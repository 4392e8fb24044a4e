package dev.confab.internal.options;

import dev.confab.settings.ValueType;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The options of a program without a framework: its own flags or system properties, then the variables, then a file. The first source that
 * has a name decides, and a blank value unsets the option. Confined to one thread.
 */
public class TextOptions implements OptionSource {

    private static final String VOTERS = "tls.voters";

    private final OptionTexts variables;
    private final OptionTexts file;
    private final List<OptionTexts> sources;
    private final Set<String> read = new HashSet<>();

    /** @throws IllegalArgumentException if the file has a name that is no option */
    public TextOptions(OptionTexts own, OptionTexts variables, OptionTexts file) {
        this.variables = variables;
        this.file = file;
        this.sources = List.of(own, variables, file);
        OptionNames.WITHOUT_DOTS.requireKnown(file.namesWithValue());
    }

    /** Throws an {@link IllegalArgumentException} if a variable resembles an option, but is none. */
    public void refuseMistypedVariables() {
        variables.refuseMistyped();
    }

    /** The keys of the file and the variables that nobody has asked for, but for those of Kubernetes and the command line. */
    public List<String> unread() {
        return Stream.concat(file.namesOtherThan(read).stream(), variables.namesOtherThan(read).stream())
                .filter(name -> !OptionNames.isOfAnotherProgram(name))
                .toList();
    }

    /**
     * An operator's PEM files come before the key store in an application's file. A space at the end of a line would give an application
     * another namespace; paths keep it, since data may lie there.
     */
    @Override
    public Optional<String> text(String name) {
        Optional<String> text = findEvenIfBlank(name);
        boolean isUnset = text.isEmpty()
                || text.get().isBlank()
                || (name.equals("tls.key-store") && text("tls.certificate").isPresent());
        return isUnset ? Optional.empty() : name.equals("namespace") ? text.map(String::strip) : text;
    }

    @Override
    public <T> Optional<T> find(String name, Class<T> type) {
        return text(name).map(text -> decode(text, type));
    }

    @Override
    public Optional<List<String>> findList(String name) {
        return name.equals(VOTERS)
                ? findEvenIfBlank(name).map(TextOptions::voters)
                : text(name).map(TextOptions::items);
    }

    @Override
    public <K, V> Map<K, V> map(String name, Class<K> keyType, Class<V> valueType) {
        Stream<K> keys = keyType.isEnum()
                ? Stream.of(keyType.getEnumConstants())
                : Stream.of(file, variables, sources.get(0))
                        .flatMap(source -> source.keysOf(name).stream())
                        .map(keyType::cast);
        Map<K, V> found = new LinkedHashMap<>();
        keys.forEach(key -> findEntry(name + "." + key).ifPresent(text -> found.put(key, decode(text, valueType))));
        return found;
    }

    @Override
    public String spelling(String name) {
        return OptionTable.PREFIX + name;
    }

    /** Returns the items of a list with commas. */
    public static List<String> items(String text) {
        return Stream.of(text.split(",", 0)).map(String::strip).toList();
    }

    /**
     * Returns the names of the voters' certificates.
     *
     * @throws IllegalArgumentException if one is empty: an unset shell variable must not let every node forge changes
     */
    public static List<String> voters(String text) {
        List<String> names = Stream.of(text.split(",", -1)).map(String::strip).toList();
        if (names.contains("")) {
            throw new IllegalArgumentException("--tls-voters, CONFAB_TLS_VOTERS or confab.tls.voters must be names of"
                    + " certificates with commas between them, but has an empty one");
        }
        return names;
    }

    private Optional<String> findEvenIfBlank(String name) {
        read.add(OptionTexts.folded(name));
        for (OptionTexts source : sources) {
            Optional<String> text = source.find(name);
            if (text.isPresent()) {
                return text;
            }
        }
        return Optional.empty();
    }

    private Optional<String> findEntry(String name) {
        read.add(OptionTexts.folded(name));
        return sources.stream()
                .flatMap(source -> source.findValue(name).stream())
                .findFirst()
                .filter(text -> !text.isBlank());
    }

    private static <T> T decode(String text, Class<T> type) {
        return type == Duration.class
                ? type.cast(Durations.parse(text))
                : ValueType.of(type).decode(text);
    }
}
