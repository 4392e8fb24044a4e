package dev.confab.guarantees;

import dev.confab.settings.Setting;
import dev.confab.watch.Subscription;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One way to read, with keys of its own. Immutable.
 *
 * @param open gets the application and {@link #key}, and binds what has to be bound
 */
record Way(String name, Kind kind, Shape shape, BiFunction<Application, String, Reader> open) {

    private static final Pattern DIGITS = Pattern.compile("\\d+");

    /** Decides which promises cover a way. */
    enum Kind {
        VIEW,
        SETTING,
        /** A setting or flag that is read for a subject, and so gets the candidates of a rollout for requests. */
        FOR_SUBJECT,
        OPEN_FEATURE,
        ENVIRONMENT,
        BEAN;

        static final Set<Kind> ALL = EnumSet.allOf(Kind.class);
        static final Set<Kind> ALL_BUT_BEANS = EnumSet.complementOf(EnumSet.of(BEAN));
        static final Set<Kind> WITHOUT_SPRING = EnumSet.of(VIEW, SETTING, FOR_SUBJECT, OPEN_FEATURE);
        static final Set<Kind> WITHOUT_FRAMEWORKS = EnumSet.of(VIEW, SETTING, FOR_SUBJECT);
    }

    /** A way that one application has opened. */
    interface Reader {

        /** Reads once, and returns the numbers in the value. They are equal if the value is whole. */
        List<Long> read();
    }

    /** A reader that has {@code onChange}. */
    record SettingReader<T>(Setting<T> setting, Function<T, ?> contents) implements Reader {

        @Override
        public List<Long> read() {
            return numbersIn(contents.apply(setting.get()));
        }

        Subscription subscribe(Promise.OnChange.Method method, LongConsumer told, Executor own) {
            return switch (method) {
                case ON_CHANGE -> setting.onChange((before, now) -> told.accept(numberIn(now)));
                case OWN_EXECUTOR -> setting.onChange((before, now) -> told.accept(numberIn(now)), own);
                case FOLLOW -> follow(told);
            };
        }

        /** The first call is a read like {@code get()}, and reports no revision. */
        private Subscription follow(LongConsumer told) {
            AtomicBoolean isFirst = new AtomicBoolean(true);
            return setting.follow(now -> {
                if (!isFirst.getAndSet(false)) {
                    told.accept(numberIn(now));
                }
            });
        }

        private long numberIn(T value) {
            return numbersIn(contents.apply(value)).get(0);
        }
    }

    /** A way whose values show their numbers in {@code toString}. */
    static Way way(String name, Kind kind, Shape shape, BiFunction<Application, String, Supplier<?>> open) {
        return new Way(name, kind, shape, (application, key) -> {
            Supplier<?> value = open.apply(application, key);
            return () -> numbersIn(value.get());
        });
    }

    /** A setting whose values show their numbers in {@code toString}. */
    static <T> Way setting(String name, Shape shape, BiFunction<Application, String, Setting<T>> bind) {
        return setting(name, shape, bind, value -> value);
    }

    static <T> Way setting(
            String name, Shape shape, BiFunction<Application, String, Setting<T>> bind, Function<T, ?> contents) {
        return new Way(
                name,
                Kind.SETTING,
                shape,
                (application, key) -> new SettingReader<>(bind.apply(application, key), contents));
    }

    /** The name as a key, such as {@code list-setting}. */
    String key() {
        return name.toLowerCase(Locale.ROOT).replace("@", "").replace(' ', '-');
    }

    /** A value without a number counts as 0, which is older than all transactions. */
    private static List<Long> numbersIn(@Nullable Object value) {
        List<Long> numbers = DIGITS.matcher(String.valueOf(value))
                .results()
                .map(found -> Long.parseLong(found.group()))
                .toList();
        return numbers.isEmpty() ? List.of(0L) : numbers;
    }
}
