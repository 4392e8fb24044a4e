package dev.confab.internal.options;

import dev.confab.ConfabOptions;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One row of the {@link OptionTable}. Immutable.
 *
 * @param type as Spring's metadata names it
 * @param byDefault for the manual; the builder has the default itself
 * @param isForApplications whether only a process that reads values uses it
 */
public record Option(
        String name,
        String type,
        String byDefault,
        String description,
        boolean isForApplications,
        BiConsumer<OptionSource, ConfabOptions.Builder> reader) {

    /** Returns an option that another row or the front end reads. Takes {@code name} or {@code name=default}. */
    static Option of(String entry, String type) {
        String[] parts = (entry + "=").split("=", -1);
        return new Option(parts[0], type, parts[1], "", false, (source, options) -> {});
    }

    static Option of(String entry, Class<?> type) {
        return of(entry, type.getName());
    }

    static <T> Option of(String entry, Class<T> type, BiConsumer<ConfabOptions.Builder, T> setter) {
        Option option = of(entry, type);
        return option.readBy((source, options) -> source.naming(
                option.name, () -> source.find(option.name, type).ifPresent(value -> setter.accept(options, value))));
    }

    static Option flag(String name, Consumer<ConfabOptions.Builder> setter) {
        return of(name + "=false", Boolean.class, (options, isSet) -> {
            if (isSet) {
                setter.accept(options);
            }
        });
    }

    static <K, V> Option map(
            String name, Class<K> keys, Class<V> values, Function<ConfabOptions.Builder, BiConsumer<K, V>> setter) {
        return of(name, "java.util.Map<" + keys.getName() + "," + values.getName() + ">")
                .readBy((source, options) ->
                        source.naming(name, () -> source.map(name, keys, values).forEach(setter.apply(options))));
    }

    static <T extends Record> Option groups(String name, Class<T> type, BiConsumer<T, ConfabOptions.Builder> setter) {
        boolean hasLists = Arrays.stream(type.getRecordComponents()).anyMatch(part -> part.getType() == List.class);
        return of(
                        name,
                        "java.util.List<java.util.Map<java.lang.String,java.lang." + (hasLists ? "Object" : "String")
                                + ">>")
                .readBy((source, options) -> source.groups(name, type)
                        .forEach((own, group) -> source.naming(own, () -> setter.accept(group, options))));
    }

    Option readBy(BiConsumer<OptionSource, ConfabOptions.Builder> other) {
        return new Option(name, type, byDefault, description, isForApplications, other);
    }

    Option forApplications() {
        return new Option(name, type, byDefault, description, true, reader);
    }

    Option is(String text) {
        return new Option(name, type, byDefault, text, isForApplications, reader);
    }
}
