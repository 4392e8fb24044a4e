package dev.confab.internal.options;

import dev.confab.settings.ByteSize;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Where a front end finds the options. Names are without {@code confab.}. Each front end keeps its own syntax: {@code 64MB} differs between them. */
public interface OptionSource {

    /** Takes a text, a number, a flag, an enum, a duration or a {@link ByteSize}. */
    <T> Optional<T> find(String name, Class<T> type);

    Optional<List<String>> findList(String name);

    <K, V> Map<K, V> map(String name, Class<K> keyType, Class<V> valueType);

    /** Returns the one group below the name, or a list of groups, by their own names. The components of the record are the parts. */
    <T extends Record> Map<String, T> groups(String name, Class<T> type);

    /** The name as the user wrote it, for messages. */
    String spelling(String name);

    default Optional<String> text(String name) {
        return find(name, String.class);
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
