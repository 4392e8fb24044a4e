package dev.confab.internal.quarkus;

import dev.confab.internal.options.OptionNames;
import dev.confab.internal.options.OptionSource;
import dev.confab.internal.options.OptionTable;
import dev.confab.settings.ByteSize;
import dev.confab.settings.ValueType;
import io.quarkus.runtime.configuration.DurationConverter;
import io.quarkus.runtime.configuration.MemorySizeConverter;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.SecretKeys;
import io.smallrye.config.SysPropConfigSource;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The properties {@code confab.*} of all sources, in each spelling that Spring Boot takes. Immutable. */
final class ConfigOptions implements OptionSource {

    private static final Pattern OPTION = Pattern.compile("(?i)confab[._].+");
    private static final Pattern MAP_ENTRY = Pattern.compile("(?i)confab[._](labels|limits)[._\\[].+");

    /** The names of the sources whose properties are variables, mounted files, or the entries of a store of secrets. */
    private static final Pattern VARIABLE_AND_SECRET_SOURCES = Pattern.compile(
            EnvConfigSource.NAME + "|FileSystemConfigSource|SecretLiteralData|KeyStoreConfigSource|vault");

    private final ConfigSourceInterceptorContext sources;
    private final Map<String, NavigableSet<String>> spellings = new TreeMap<>();

    ConfigOptions(ConfigSourceInterceptorContext sources) {
        this.sources = sources;
        sources.iterateNames().forEachRemaining(name -> {
            if (OPTION.matcher(name).matches()) {
                spellings.computeIfAbsent(loose(name), any -> new TreeSet<>()).add(name);
            }
        });
    }

    /** The names that have a value and must be options: those of files, and the system properties that resemble one. */
    List<String> meantAsOptions() {
        return spellings.values().stream()
                .flatMap(NavigableSet::stream)
                .filter(name -> !name.equals(NodeStarter.IN_TEST))
                .filter(name -> isMeantAsOption(name, valueOf(name)))
                .toList();
    }

    /** The variables that have a value and resemble an option, but are none. */
    List<String> mistypedVariables() {
        return OptionNames.WITHOUT_DOTS.mistyped(spellings.values().stream()
                .flatMap(NavigableSet::stream)
                .filter(name -> OptionNames.isVariable(name) && hasValue(valueOf(name)))
                .toList());
    }

    private @Nullable ConfigValue valueOf(String name) {
        return SecretKeys.doUnlocked(() -> sources.proceed(name));
    }

    private static boolean hasValue(@Nullable ConfigValue value) {
        return value != null
                && (value.hasProblems()
                        || !Objects.toString(value.getValue(), "").isEmpty());
    }

    private static boolean isMeantAsOption(String name, @Nullable ConfigValue value) {
        if (value == null || !hasValue(value)) {
            return false;
        }
        String source = Objects.toString(value.getSourceName(), "");
        return source.startsWith(SysPropConfigSource.NAME)
                ? OptionNames.resemblesOption(name)
                : !VARIABLE_AND_SECRET_SOURCES.matcher(source).lookingAt();
    }

    /** The properties and variables that look like options, but are none of an application. */
    List<String> unknown() {
        Set<String> known = Stream.concat(
                        OptionTable.ALL.stream().map(option -> spelling(option.name())), Stream.of(NodeStarter.IN_TEST))
                .map(ConfigOptions::loose)
                .collect(Collectors.toSet());
        return spellings.values().stream()
                .map(NavigableSet::first)
                .filter(name -> !known.contains(loose(name.replaceAll("[\\[_.]\\d+", "")))
                        && !MAP_ENTRY.matcher(name).matches())
                .filter(name -> !(OptionNames.isVariable(name) && OptionNames.isOfAnotherProgram(name)))
                .toList();
    }

    @Override
    public <T> Optional<T> find(String name, Class<T> type) {
        return strongest(name)
                .flatMap(ConfigOptions::textOf)
                .map(text -> made(name, () -> type.cast(decode(text, type))));
    }

    /** One source supplies all of a list. */
    @Override
    public Optional<List<String>> findList(String name) {
        int ordinal = Stream.concat(strongest(name).stream(), strongest(name + "[0]").stream())
                .mapToInt(ConfigValue::getSourceOrdinal)
                .max()
                .orElse(0);
        List<String> items = Stream.iterate(0, index -> index + 1)
                .map(index -> item(name, index, ordinal))
                .takeWhile(Optional::isPresent)
                .flatMap(item -> item.flatMap(ConfigOptions::textOf).stream())
                .toList();
        requireNoGap(name, ordinal);
        return items.isEmpty()
                ? text(name)
                        .map(text ->
                                Stream.of(text.split(",")).map(String::strip).toList())
                : Optional.of(items);
    }

    @Override
    public <K, V> Map<K, V> map(String name, Class<K> keyType, Class<V> valueType) {
        Map<K, V> found = new HashMap<>();
        for (NavigableSet<String> names : spellings.values()) {
            String property = names.last(); // not that of a variable, which is in upper case
            Matcher entry = MAP_ENTRY.matcher(property);
            if (entry.matches() && entry.group(1).equalsIgnoreCase(name)) {
                String key = property.substring(entry.end(1) + 1).replaceAll("[\"\\]]", "");
                find(name + "." + key, valueType)
                        .ifPresent(value -> found.put(keyType.cast(decode(key, keyType)), value));
            }
        }
        return found;
    }

    @Override
    public String spelling(String name) {
        return OptionTable.PREFIX + name;
    }

    private void requireNoGap(String list, int ordinal) {
        String prefix = loose(spelling(list));
        for (String name : spellings.keySet()) {
            if (name.startsWith(prefix) && name.substring(prefix.length()).matches("[1-9]\\d{0,8}")) {
                int index = Integer.parseInt(name.substring(prefix.length()));
                if (item(list, index, ordinal).isPresent()
                        && item(list, index - 1, ordinal).isEmpty()) {
                    throw new IllegalArgumentException(spelling(list) + " has the index " + index + " but not "
                            + (index - 1) + "; number its items from 0");
                }
            }
        }
    }

    private Optional<ConfigValue> item(String list, int index, int ordinalMin) {
        return strongest(list + "[" + index + "]").filter(item -> item.getSourceOrdinal() >= ordinalMin);
    }

    /** A source need not list its names, so the usual spelling is always tried. */
    private Optional<ConfigValue> strongest(String name) {
        return Stream.concat(
                        Stream.of(spelling(name)),
                        spellings.getOrDefault(loose(spelling(name)), new TreeSet<>()).stream())
                .flatMap(one -> Stream.ofNullable(valueOf(one)))
                .max(Comparator.comparingInt(ConfigValue::getSourceOrdinal)
                        .thenComparing(value -> value.getProfile() != null));
    }

    private static Optional<String> textOf(ConfigValue value) {
        if (value.hasProblems()) { // or a node would start without its seeds or its certificate
            throw new IllegalArgumentException(value.getName() + " refers to a property that is not set");
        }
        return Optional.ofNullable(value.getValue()).filter(text -> !text.isEmpty());
    }

    private static String loose(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\d]", "");
    }

    /** Sizes are binary, as in Spring Boot: {@code 64MB} is Quarkus' {@code 64M}. */
    private static Object decode(String text, Class<?> type) {
        if (type == ByteSize.class) {
            return new ByteSize(new MemorySizeConverter()
                    .convert(text.replaceFirst("i?B$", ""))
                    .asLongValue());
        } else if (type == Duration.class) {
            return DurationConverter.parseDuration(text);
        }
        return Stream.ofNullable(type.getEnumConstants())
                .<Object>flatMap(Stream::of)
                .filter(constant -> loose(((Enum<?>) constant).name()).equals(loose(text)))
                .findFirst()
                .orElseGet(() -> ValueType.of(type).decode(text));
    }
}
