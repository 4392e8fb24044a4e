package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.cli.ShopCluster.Ended;
import dev.confab.fixtures.Seeds;
import dev.confab.format.ConfigFormat;
import dev.confab.internal.format.ParsedFile;
import dev.confab.internal.format.ScalarType;
import dev.confab.internal.format.TypedValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.Yaml;

/** An import names exactly the keys that SnakeYAML reads differently from the agent's file; with rules, only those that none can keep. */
@Tag("slow")
final class ImportTypesRuleTest {
    @RegisterExtension
    static final ShopCluster shop = ShopCluster.ofOne();

    private static final String JSON =
            "true|false|0|-12|0.5|1.0|1.10|0.0000001|2.5e-3|12345678901234567890|[]|\"\"|\"123456\"|\"true\"|\"off\"|\"1.0\"|\"x\"";
    private static final String YAML =
            JSON + "|False|TRUE|tRUE|+1|007|.5|15s|1.2.3|10.0.0.1|8080:80|09:30|'5'|!!str 5|!!int '5'";
    private static final String LOST_IN_JSON = "null|{}";
    private static final String LOST_IN_YAML =
            LOST_IN_JSON + "|~|off|Yes|0640|0x1F|0b11|10_000|1e3|1.|22:22|-.inf|2024-01-31|2024-01-31T10:00:00Z";

    static LongStream seeds() {
        return Seeds.upTo(3);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldKeepEachTypeOrNameItsKey(long seed, @TempDir Path home) throws IOException {
        Random random = new Random(seed);
        for (String format : List.of("yaml", "json")) {
            for (boolean keepsTypes : List.of(false, true, true)) {
                RandomFile file = new RandomFile(random, format.equals("json"));
                String text = file.map("", IntStream.range(0, 60).mapToObj(i -> "k" + i), 0);
                Path target = home.resolve("out." + format);

                List<String> named = importAndWrite(
                        format + seed, Files.writeString(home.resolve("in." + format), text), keepsTypes, target);

                assertThat(named)
                        .as("seed %d: %s", seed, text)
                        .hasSameElementsAs(changedKeys(text, Files.readString(target)));
                if (keepsTypes) {
                    assertThat(named).as("seed %d: %s", seed, text).hasSameElementsAs(file.lostKeys);
                }
            }
        }
    }

    /** Returns the keys that the warning names, and those in YAML's notations, which the check of the file names once. */
    private static List<String> importAndWrite(String namespace, Path file, boolean keepsTypes, Path target)
            throws IOException {
        Ended imported = ShopCluster.run(
                "",
                false,
                shop.urlEnvironment(),
                "import",
                namespace,
                file.toString(),
                "--replace",
                "--yes",
                "--force=yaml-boolean",
                "--keep-types=" + keepsTypes);
        assertThat(imported.exitCode()).as(imported.err()).isZero();
        Ended agent = shop.run("agent", namespace, "--to", target.toString(), "--once");
        assertThat(agent.exitCode()).as(agent.err()).isZero();
        Stream<String> named = imported.err()
                .lines()
                .filter(line -> line.contains("depends on the reader"))
                .flatMap(line -> Stream.of(line.split("[, ]", -1)))
                .filter(word -> word.matches("k\\d.*"));
        Stream<String> notations =
                ParsedFile.read("in", Files.readAllBytes(file), ConfigFormat.of(file)).typedValues(List.of()).stream()
                        .filter(value -> value.type() == ScalarType.YAML_NOTATION)
                        .map(TypedValue::key);
        return Stream.concat(named, notations).toList();
    }

    private static List<String> changedKeys(String original, String written) {
        Map<String, Object> before = new HashMap<>();
        Map<String, Object> after = new HashMap<>();
        flatten("", new Yaml().load(original), before);
        flatten("", new Yaml().load(written), after);
        assertThat(after.keySet()).isEqualTo(before.keySet());
        before.entrySet().removeAll(after.entrySet());
        return List.copyOf(before.keySet());
    }

    private static void flatten(String key, @Nullable Object value, Map<String, Object> into) {
        if (value instanceof Map<?, ?> map && !map.isEmpty()) {
            map.forEach((name, child) -> flatten((key.isEmpty() ? "" : key + ".") + name, child, into));
        } else if (value instanceof List<?> list && !list.isEmpty()) {
            IntStream.range(0, list.size()).forEach(i -> flatten(key + "[" + i + "]", list.get(i), into));
        } else {
            into.put(key, value == null ? Void.class : value);
        }
    }

    /** Writes flow style, and remembers the keys whose types no rule can keep. */
    private static final class RandomFile {
        final List<String> lostKeys = new ArrayList<>();
        private final Random random;
        private final boolean isJson;

        RandomFile(Random random, boolean isJson) {
            this.random = random;
            this.isJson = isJson;
        }

        String map(String prefix, Stream<String> names, int depth) {
            return names.map(name -> '"' + name + "\": " + value(prefix + name, depth + 1))
                    .collect(Collectors.joining(", ", "{", "}"));
        }

        private String value(String key, int depth) {
            return switch (random.nextInt(depth < 4 ? 10 : 6)) {
                case 0 -> {
                    lostKeys.add(key);
                    yield oneOf(isJson ? LOST_IN_JSON : LOST_IN_YAML);
                }
                case 6, 7 -> map(key + ".", Stream.of("a_b", "match[]"), depth);
                case 8, 9 ->
                    IntStream.range(0, random.nextInt(4))
                            .mapToObj(i -> value(key + "[" + i + "]", depth + 1))
                            .collect(Collectors.joining(", ", "[", "]"));
                default -> oneOf(isJson ? JSON : YAML);
            };
        }

        private String oneOf(String choices) {
            String[] all = choices.split("\\|", -1);
            return all[random.nextInt(all.length)];
        }
    }
}
