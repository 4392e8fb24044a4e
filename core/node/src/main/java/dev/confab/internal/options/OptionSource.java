package dev.confab.internal.options;

import dev.confab.internal.json.RecordShape;
import dev.confab.settings.ByteSize;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Where a front end finds the options. Names are without {@code confab.}. Each front end keeps its own syntax: {@code 64MB} differs between them. */
public interface OptionSource {

    /** Takes a text, a number, a flag, an enum, a duration or a {@link ByteSize}. */
    <T> Optional<T> find(String name, Class<T> type);

    Optional<List<String>> findList(String name);

    <K, V> Map<K, V> map(String name, Class<K> keyType, Class<V> valueType);

    /** Returns the one group below the name, or a list of groups, by their own names. The components of the record are the parts. */
    default <T extends Record> Map<String, T> groups(String name, Class<T> type) {
        Map<String, T> groups = new LinkedHashMap<>();
        addGroup(name, type, groups);
        int index = 0;
        while (addGroup(name + "[" + index + "]", type, groups)) {
            index++;
        }
        return groups;
    }

    private <T extends Record> boolean addGroup(String name, Class<T> type, Map<String, T> groups) {
        RecordShape shape = RecordShape.of(type);
        boolean isGiven = shape.names().stream()
                .anyMatch(part -> findList(part(name, part)).isPresent());
        if (isGiven) {
            Object group = shape.create((part, component) -> value(part(name, part), component.getType()));
            groups.put(name, type.cast(group));
        }
        return isGiven;
    }

    private @Nullable Object value(String name, Class<?> type) {
        if (type == boolean.class) {
            return flag(name, false);
        }
        return made(name, () -> type == List.class ? findList(name) : find(name, type))
                .orElse(null);
    }

    /** The name as the user wrote it, for messages. */
    String spelling(String name);

    default Optional<String> text(String name) {
        return find(name, String.class);
    }

    /** Returns the option's value, and names the option if that is neither true nor false. */
    default boolean flag(String name, boolean byDefault) {
        return made(name, () -> find(name, Boolean.class)).orElse(byDefault);
    }

    default String require(String name) {
        return text(name).orElseThrow(() -> new IllegalArgumentException(spelling(name) + " must be set too"));
    }

    /** Runs that, and names the option if it is refused. */
    default void naming(String name, Runnable use) {
        var unused = made(name, () -> {
            use.run();
            return name;
        });
    }

    /** As {@link #naming}, with a result. */
    default <T> T made(String name, Supplier<T> make) {
        try {
            return make.get();
        } catch (IllegalArgumentException | UncheckedIOException e) {
            throw refusal(name, e);
        }
    }

    default RuntimeException refusal(String name, RuntimeException cause) {
        return new IllegalArgumentException(spelling(name) + " is not usable: " + cause.getMessage(), cause);
    }

    /** Returns the name of a group's part: {@code groups-claim} for the component {@code groupsClaim}. */
    static String part(String group, String component) {
        return group + "." + component.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
    }
}
