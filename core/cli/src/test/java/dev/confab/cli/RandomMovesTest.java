package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.cli.ShopCluster.Ended;
import dev.confab.fixtures.SeededTest;
import dev.confab.format.ConfigFormat;
import dev.confab.internal.directory.ConfigDirectory;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.JsonObject;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** After a move, an application binds what it bound from the old server's sources, in the same order, or the move has named the key. */
@Tag("slow")
final class RandomMovesTest {

    private static final List<String> APPLICATIONS = List.of("orders", "billing", "mail");
    private static final List<String> ENTRIES = List.of(
            "rules[/**]",
            "rules[/admin/**]",
            "rules[/z]",
            "codes[404]",
            "codes[500]",
            "levels.org.a",
            "levels.com",
            "levels.org.b",
            "steps.b",
            "steps.a",
            "steps.c");
    private static final List<String> VALUES = List.of("1", "2", "off", "", "a: b", "Grüße\n", "${none:x}");
    private static final List<String> SECRETS = List.of("db.password", "levels.token", "steps.token", "tokens");
    private static final TestSealKey KEY = TestSealKey.generate();
    private static final Map<String, Bindable<?>> BOUND = Map.of(
            "rules", Bindable.mapOf(String.class, String.class),
            "codes", Bindable.mapOf(Integer.class, String.class),
            "levels", Bindable.mapOf(String.class, String.class),
            "steps", Bindable.mapOf(String.class, String.class),
            "hosts", Bindable.listOf(String.class),
            "tokens", Bindable.listOf(String.class),
            "db.password", Bindable.of(String.class),
            "pool.max-size", Bindable.of(String.class));

    @TempDir
    Path home;

    static class Application {}

    @SeededTest(5)
    void shouldBindTheSameOrNameTheKey(long seed) throws IOException {
        Random random = new Random(seed);
        for (int round = 0; round < 5; round++) {
            Path out = home.resolve("out" + round);
            Map<String, Map<String, Object>> files = new HashMap<>();
            for (List<String> batch : batches(random)) {
                Map<String, List<MapPropertySource>> answers = new TreeMap<>();
                batch.forEach(name -> answers.put(name, sources(List.of(name), files, () -> file(random, List.of()))));
                Outcome outcome = move(answers, out, List.of());

                assertThat(outcome.findings())
                        .extracting(Named::kind)
                        .isSubsetOf("copied", "respelled", "added", "other-order");
                answers.forEach((name, sources) -> compare(name, sources, out, outcome));
                files.remove(random.nextBoolean() ? "application" : "none"); // somebody edits it between the two moves
            }
        }
    }

    @SeededTest(5)
    void shouldDoSoWithSharedLayersAndSeveralNames(long seed) throws IOException {
        Random random = new Random(seed);
        for (int round = 0; round < 6; round++) {
            Path out = home.resolve("out" + round);
            Map<String, Map<String, Object>> files = new HashMap<>();
            for (List<String> batch : batches(random)) {
                List<String> options = randomOptions(random);
                Map<String, List<MapPropertySource>> answers = new TreeMap<>();
                Map<String, List<MapPropertySource>> byApplication = new TreeMap<>();
                for (String application : batch) {
                    List<String> names = names(application, random);
                    byApplication.put(application, sources(names, files, () -> file(random, SECRETS)));
                    answers.put(String.join(",", names), byApplication.get(application));
                    options.add("--config-name=" + application + "=" + String.join(",", names));
                }
                Outcome outcome = move(answers, out, options);

                assertThat(outcome.findings())
                        .extracting(Named::kind)
                        .isSubsetOf(
                                "copied",
                                "respelled",
                                "added",
                                "other-order",
                                "lost-order",
                                "sealed",
                                "new-secret",
                                "assumed");
                for (var application : byApplication.entrySet()) {
                    Path opened = open(application.getKey(), application.getValue(), out, outcome);
                    compare(application.getKey(), application.getValue(), opened, outcome);
                }
                files.remove(List.of("application", "common", "none").get(random.nextInt(3)));
                if (random.nextBoolean()) { // somebody changes all passwords
                    files.values()
                            .forEach(file -> file.replaceAll(
                                    (key, value) -> value.toString().replace("s3cret", "new s3cret")));
                }
            }
        }
    }

    record Named(String kind, String key, List<String> applications) {}

    record Outcome(List<Named> findings, Map<String, List<String>> options) {

        boolean names(String kinds, String application, String keyStart) {
            return findings.stream()
                    .anyMatch(one -> one.kind().matches(kinds)
                            && one.applications().contains(application)
                            && one.key().startsWith(keyStart));
        }
    }

    private static List<List<String>> batches(Random random) {
        int first = 1 + random.nextInt(2);
        return List.of(APPLICATIONS.subList(0, first), APPLICATIONS.subList(first, 3));
    }

    private List<String> randomOptions(Random random) {
        List<String> options = new ArrayList<>(List.of("--public-key=" + KEY.writePublic(home.resolve("a.pub"))));
        if (random.nextInt(5) > 0) {
            options.add("--shared-layers");
        }
        if (random.nextBoolean()) {
            options.add("--key-file=" + KEY.writePrivate(home.resolve("a.key")));
        }
        return options;
    }

    private static List<String> names(String application, Random random) {
        List<String> names = new ArrayList<>(List.of(application));
        Stream.of("common", "kafka", "secrets")
                .filter(name -> random.nextBoolean())
                .forEach(names::add);
        Collections.shuffle(names, random);
        return names;
    }

    /** In the server's order: all files of the profile first, and a later name before an earlier one. */
    private static List<MapPropertySource> sources(
            List<String> names, Map<String, Map<String, Object>> files, Supplier<Map<String, Object>> newFile) {
        List<String> strongestFirst = new ArrayList<>(names);
        Collections.reverse(strongestFirst);
        strongestFirst.add("application");
        return Stream.concat(strongestFirst.stream().map(name -> name + "-prod"), strongestFirst.stream())
                .map(file -> new MapPropertySource(
                        "file:/repo/" + file + ".yml", files.computeIfAbsent(file, any -> newFile.get())))
                .toList();
    }

    /** Copies the directory, and decrypts what the printed options unseal, which a node in memory cannot do. */
    private Path open(String application, List<MapPropertySource> sources, Path out, Outcome outcome)
            throws IOException {
        Path opened = Files.createTempDirectory(home, application);
        List<Object> had = sources.stream()
                .flatMap(source -> source.getSource().values().stream())
                .toList();
        for (var file : ConfigDirectory.read(out, null, List.of(), warning -> {})
                .values()
                .entrySet()) {
            String namespace = file.getKey();
            Map<String, String> values = new LinkedHashMap<>(file.getValue());
            assertThat(values.values()).noneMatch(value -> value.contains("s3cret"));
            if (outcome.options().get(application).stream()
                    .anyMatch(option -> option.endsWith(".prefix=" + namespace))) {
                values.replaceAll((key, stored) -> KEY.key().open(namespace, key, stored));
                values.forEach((key, value) -> assertThat(
                                had.contains(value) || outcome.names("new-secret|assumed", application, key))
                        .as("%s had %s of %s, or the move has named it", application, key, namespace)
                        .isTrue());
            }
            Path copy = opened.resolve(namespace + ".properties");
            Files.createDirectories(copy.getParent());
            Files.writeString(copy, ConfigFormat.PROPERTIES.renderInOrder(values));
        }
        return opened;
    }

    private static void compare(String application, List<MapPropertySource> sources, Path values, Outcome outcome) {
        StandardEnvironment before = new StandardEnvironment();
        sources.forEach(before.getPropertySources()::addLast);
        Stream<String> own = Stream.of(
                "confab.in-memory=true",
                "confab.initial-values=" + values,
                "spring.main.banner-mode=off",
                "spring.main.log-startup-info=false");
        try (var context = new SpringApplicationBuilder(Application.class)
                .run(Stream.concat(outcome.options().get(application).stream(), own)
                        .map(option -> "--" + option)
                        .toArray(String[]::new))) {
            BOUND.forEach((name, type) -> {
                if (!outcome.names("added|other-order|lost-order|assumed", application, name.substring(0, 4))) {
                    assertThat(bound(context.getEnvironment(), name, type))
                            .as("%s of %s", name, application)
                            .isEqualTo(bound(before, name, type));
                }
            });
        }
    }

    private static String bound(ConfigurableEnvironment environment, String name, Bindable<?> type) {
        return Binder.get(environment).bind(name, type).map(Object::toString).orElse("unbound");
    }

    private Outcome move(Map<String, List<MapPropertySource>> answers, Path out, List<String> options)
            throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("migrate", "--to=prod", "--out=" + out, "--keep-order=steps", "--force=plaintext", "--json"));
        arguments.addAll(options);
        for (var answer : answers.entrySet()) {
            var sources = answer.getValue().stream()
                    .map(source -> Json.object("name", source.getName(), "source", source.getSource()))
                    .toList();
            arguments.add(Files.writeString(
                            home.resolve(answer.getKey()),
                            Json.write(Json.object("name", answer.getKey(), "propertySources", sources)))
                    .toString());
        }
        Ended ended = ShopCluster.run("", false, Map.of("HOME", home.toString()), arguments.toArray(String[]::new));
        assertThat(ended.exitCode()).as("%s", ended).isZero();
        return JsonObject.parse(ended.out()).as(Outcome.class);
    }

    private static Map<String, Object> file(Random random, List<String> secrets) {
        List<String> keys = new ArrayList<>(ENTRIES);
        keys.addAll(secrets);
        keys.addAll(List.of("hosts", random.nextBoolean() ? "pool.maxSize" : "pool.max-size"));
        Collections.shuffle(keys, random);
        List<String> chosen = keys.subList(0, random.nextInt(7));
        if (random.nextBoolean()) { // a sorted file stores no order
            Collections.sort(chosen);
        }
        Map<String, Object> values = new LinkedHashMap<>();
        for (String key : chosen) {
            int items = key.matches("hosts|tokens") ? random.nextInt(4) : 0;
            for (int index = 0; index < Math.max(1, items); index++) {
                String value = secrets.contains(key) && random.nextInt(5) > 0
                        ? "s3cret-" + random.nextInt(1_000_000)
                        : VALUES.get(random.nextInt(VALUES.size()));
                values.put(items == 0 ? key : key + "[" + index + "]", value);
            }
        }
        return values;
    }
}
