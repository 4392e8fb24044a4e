package dev.confab;

import static dev.confab.RandomKeys.child;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.SeededTest;
import dev.confab.model.ImportMode;
import dev.confab.settings.Setting;
import dev.confab.watch.Delivery;
import dev.confab.watch.KeyChange;
import dev.confab.watch.Watch;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Random records, layers, spellings and variables, bound by Confab and by Spring Boot. Where the test helps Spring Boot, that is a row of
 * the table of differences in {@code syntax.md}. Reads, settings and listeners must have the same values.
 */
@Tag("slow")
class BinderAgreementTest {

    private static final List<String> LAYERS = List.of("prod/shop", "prod", "global");
    private static final int WRITES = 12;

    private final Map<String, Map<List<Object>, String>> stored = new HashMap<>();
    private final Map<String, Long> styles = new HashMap<>();
    private final Map<String, Map<String, String>> heardByKey = new HashMap<>();
    private final Map<String, String> heard = new ConcurrentHashMap<>();
    private RandomKeys keys;
    private LayeredMap layers;

    @SeededTest(20)
    void shouldReadWhatSpringBootBinds(long seed, @TempDir Path directory) throws Exception {
        Random random = new Random(new Random(seed).nextLong());
        keys = new RandomKeys(random);
        RandomShape shape = RandomShape.record(random, 2);
        try (URLClassLoader types = shape.compile(directory);
                Confab confab = Confab.startInMemory()) {
            for (int round = 0; round < 3; round++) {
                Map<List<Object>, String> variables = round == 0 ? Map.of() : keys.values(shape, false);
                Map<String, String> environment = new HashMap<>();
                variables.forEach((path, value) -> environment.put("MY_" + keys.variable(path, false), value));
                layers = confab.layered("prod", "shop").overriddenBy(Overrides.environment("MY_", environment));
                Setting<?> bound = layers.bind("shop", types.loadClass("ForConfab"));
                heardByKey.clear();
                heard.clear();
                var all = layers.listen(Watch.namespace().withPresent(), event -> replay(event.changes(), heard));
                variables.keySet().forEach(path -> listenTo(path, random));
                for (int write = 0; write < WRITES; write++) {
                    replaceALayer(confab, shape, random);
                    confab.awaitListeners(Duration.ofSeconds(60));
                    Object expected = spring(variables).bindOrCreate("shop", types.loadClass("ForSpring"));
                    try {
                        assertThat(confab.status().rejectedValues()).isEmpty();
                        compare(shape, List.of(), bound.get(), expected);
                        assertThat(heard).isEqualTo(layers.toMap());
                        heardByKey.forEach((key, replayed) -> assertThat(replayed)
                                .isEqualTo(layers.get(key)
                                        .map(value -> Map.of(key, value))
                                        .orElse(Map.of())));
                    } catch (AssertionError e) {
                        throw new AssertionError(
                                e.getMessage() + "\nwith " + environment + "\nover "
                                        + LAYERS.stream()
                                                .map(name -> confab.map(name).toMap())
                                                .toList(),
                                e);
                    }
                }
                all.close();
            }
        }
    }

    private void replaceALayer(Confab confab, RandomShape shape, Random random) {
        String layer = LAYERS.get(random.nextInt(LAYERS.size()));
        stored.put(layer, random.nextInt(5) == 0 ? Map.of() : keys.values(shape, true));
        styles.put(layer, random.nextLong());
        stored.get(layer).keySet().stream().limit(5).forEach(path -> listenTo(path, random));
        confab.map(layer)
                .force()
                .importValues(texts(layer, stored.get(layer)), ImportMode.REPLACE)
                .join();
    }

    private Map<String, String> texts(String layer, Map<List<Object>, String> values) {
        Map<String, String> texts = new LinkedHashMap<>();
        values.forEach((path, value) -> texts.put(RandomKeys.key(path, styles.get(layer)), value));
        return texts;
    }

    private void listenTo(List<Object> path, Random random) {
        heardByKey.computeIfAbsent(keys.key(path), key -> {
            Map<String, String> replayed = new ConcurrentHashMap<>();
            Watch watch =
                    Watch.key(key).withPresent().mode(random.nextBoolean() ? Delivery.LATEST : Delivery.EVERY_CHANGE);
            layers.listen(watch, event -> replay(event.changes(), replayed));
            return replayed;
        });
    }

    private static void replay(List<KeyChange> changes, Map<String, String> values) {
        changes.forEach(change ->
                values.compute(change.key(), (key, old) -> change.newValue().orElse(null)));
    }

    /** An empty text hides what is below its key, unless a higher source has some of that. Spring Boot does not get it, since it may fail. */
    private Binder spring(Map<List<Object>, String> variables) {
        Map<String, Object> environment = new HashMap<>();
        variables.forEach((path, value) -> environment.put(keys.variable(path, true), value));
        List<PropertySource<?>> sources = new ArrayList<>();
        sources.add(new SystemEnvironmentPropertySource(
                StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, environment));
        List<List<Object>> higher = new ArrayList<>(variables.keySet());
        List<List<Object>> emptied = new ArrayList<>();
        for (String layer : LAYERS) {
            Map<List<Object>, String> values = new LinkedHashMap<>(stored.getOrDefault(layer, Map.of()));
            values.keySet().removeIf(path -> emptied.stream().anyMatch(above -> isWithin(path, above)));
            values.forEach((path, value) -> {
                if (value.isEmpty() && higher.stream().noneMatch(other -> isWithin(other, path))) {
                    emptied.add(path);
                }
            });
            higher.addAll(values.keySet());
            values.values().removeIf(String::isEmpty);
            sources.add(new MapPropertySource(layer, new LinkedHashMap<>(texts(layer, values))));
        }
        return new Binder(ConfigurationPropertySources.from(sources));
    }

    private static boolean isWithin(List<Object> path, List<Object> above) {
        return path.size() >= above.size() && path.subList(0, above.size()).equals(above);
    }

    private void compare(RandomShape shape, List<Object> path, Object actual, Object expected) throws Exception {
        switch (shape.kind()) {
            case TEXT -> {
                String key = keys.key(path);
                assertThat(actual).as("bound " + key).isEqualTo(expected);
                assertThat(layers.get(key, RandomShape.DEFAULT))
                        .as("get " + key)
                        .isEqualTo(expected);
                assertThat(layers.setting(key, String.class, RandomShape.DEFAULT)
                                .get())
                        .as("setting " + key)
                        .isEqualTo(expected);
            }
            case RECORD -> {
                for (var each : shape.components().entrySet()) {
                    compare(
                            each.getValue(),
                            child(path, each.getKey()),
                            part(actual, each.getKey()),
                            part(expected, each.getKey()));
                }
            }
            case OPTIONAL -> {
                assertThat(((Optional<?>) actual).isPresent())
                        .as("present " + path)
                        .isEqualTo(expected != null);
                if (expected != null) {
                    compare(shape.element(), path, ((Optional<?>) actual).orElseThrow(), expected);
                }
            }
            case LIST -> compareLists(shape.element(), path, (List<?>) actual, (List<?>) expected);
            case MAP -> compareMaps(shape.element(), path, (Map<?, ?>) actual, (Map<?, ?>) expected);
        }
    }

    private static Object part(Object record, String name) throws ReflectiveOperationException {
        Method accessor = record.getClass().getMethod(RandomShape.camel(name));
        accessor.setAccessible(true);
        return accessor.invoke(record);
    }

    private void compareLists(RandomShape element, List<Object> path, List<?> actual, List<?> expected)
            throws Exception {
        assertThat(actual).as("list " + path).hasSameSizeAs(expected);
        String text = layers.get(keys.key(path), "");
        if (!text.isEmpty() && !expected.isEmpty()) {
            assertThat(actual).as("text " + path).isEqualTo(expected).isEqualTo(List.of(text.split(",", -1)));
            return;
        }
        for (int index = 0; index < expected.size(); index++) {
            compare(element, child(path, index), actual.get(index), expected.get(index));
        }
    }

    /** For a variable, Spring Boot adds an entry in lower case beside the stored one, with the same values. */
    private void compareMaps(RandomShape element, List<Object> path, Map<?, ?> actual, Map<?, ?> expected)
            throws Exception {
        Map<String, Object> byLetters =
                actual.keySet().stream().collect(Collectors.toMap(BinderAgreementTest::letters, name -> name));
        assertThat(byLetters.keySet())
                .as("entries of " + path)
                .isEqualTo(expected.keySet().stream()
                        .map(BinderAgreementTest::letters)
                        .collect(Collectors.toSet()));
        for (Map.Entry<?, ?> entry : expected.entrySet()) {
            Object name = byLetters.get(letters(entry.getKey()));
            if (!entry.getKey().equals(letters(name))) {
                assertThat(name).as("stored name in " + path).isEqualTo(entry.getKey());
            }
            compare(element, child(path, new RandomKeys.Entry(name.toString())), actual.get(name), entry.getValue());
        }
    }

    private static String letters(Object name) {
        return name.toString().toLowerCase(Locale.ROOT).replaceAll("[.-]", "");
    }
}
