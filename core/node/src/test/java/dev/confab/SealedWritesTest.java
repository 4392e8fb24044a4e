package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.format.ConfigFormat;
import dev.confab.format.ConfigFormatException;
import dev.confab.history.Comparison;
import dev.confab.model.ImportMode;
import dev.confab.model.InvalidValueException;
import dev.confab.model.LimitExceededException;
import dev.confab.model.Outcome;
import dev.confab.schema.Rule;
import dev.confab.schema.Violation;
import dev.confab.sealing.SealKey;
import dev.confab.sealing.SealedException;
import dev.confab.testing.TestCluster;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a node with the key, writes under a sealed prefix end as they do elsewhere, and nothing that they store or say has plaintext. */
@Tag("slow")
final class SealedWritesTest {

    private static final SealKey FIRST = TestSealKey.generate().key();
    private static final SealKey SECOND = TestSealKey.generate().key();
    private static final String APP = "acme/app";
    private static final String SECRET = "hunter";

    private static final int STEPS = Integer.getInteger("confab.sealed.steps", 40);
    private static final List<String> KEYS = List.of("pool.min", "pool.max", "POOL_MAX", "name", "route");
    private static final List<String> VALUES =
            List.of("1", "5", "9", "", SECRET, SECRET + "=+\n", "ä§😀", "x".repeat(32), "{\"a\": 1}");
    private static final List<Rule> RULES = List.of(
            Rule.parse("pool.*", "type=integer max=8"),
            Rule.parse("pool.min", "required"),
            Rule.parse("name", "min-length=1 regex=[a-z]+"),
            Rule.parse("route", "type=json"),
            Rule.compare("pool", "pool.min", "<=", "pool.max"));

    private Confab confab;

    @AfterEach
    void close() {
        confab.close();
    }

    @Test
    void shouldEndEachWriteAsInANamespaceThatIsNotSealed() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        start(FIRST);
        confab.sealing("acme").to(FIRST.publicKey()).join();

        for (int step = 0; step < STEPS; step++) {
            Function<String, String> write = randomWrite(random);

            assertThat(write.apply(APP)).as("seed %d, step %d", seed, step).isEqualTo(write.apply("open"));
            assertThat(confab.map(APP).toMap())
                    .as("seed %d", seed)
                    .isEqualTo(confab.map("open").toMap());
            assertThat(confab.map(APP).export(ConfigFormat.JSON)).doesNotContain(SECRET);
        }
        assertThat(described(confab.schema(APP).breaches()))
                .as("seed %d", seed)
                .isEqualTo(described(confab.schema("open").breaches()));
    }

    private Function<String, String> randomWrite(Random random) {
        String key = any(KEYS, random);
        String value = any(VALUES, random);
        Map<String, String> values = new TreeMap<>(Map.of(key, value));
        values.put(any(KEYS, random), any(VALUES, random));
        ImportMode mode = random.nextBoolean() ? ImportMode.MERGE : ImportMode.REPLACE;
        Rule rule = any(RULES, random);
        long version = random.nextInt(3);
        return switch (random.nextInt(10)) {
            case 0 -> name -> end(name, confab.map(name).put(key, value));
            case 1, 2 -> name -> end(name, confab.map(name).putIfChanged(key, value));
            case 3 -> name -> end(name, confab.map(name).compareAndSet(key, version, value));
            case 4 -> name -> end(name, confab.map(name).remove(key));
            case 5, 6 ->
                name -> {
                    DryRun dryRun = confab.map(name).dryRunImport(values, mode);
                    Comparison none = Comparison.of("", Map.of(), "", Map.of());
                    Comparison difference = dryRun.differences().getOrDefault(name, none);
                    CompletableFuture<ImportResult> imported = confab.map(name).importValues(values, mode);
                    return dryRun.isAccepted() + " " + difference.keys() + difference.added()
                            + end(name, imported.thenApply(ImportResult::outcome));
                };
            case 7 -> name -> end(name, confab.schema(name).set(rule).thenApply(SchemaChange::outcome));
            case 8 -> name -> end(name, confab.schema(name).force().set(rule).thenApply(SchemaChange::outcome));
            default ->
                name -> end(name, confab.schema(name).remove(rule.target()).thenApply(SchemaChange::outcome));
        };
    }

    private static String end(String namespace, CompletableFuture<? extends Outcome> written) {
        try {
            return written.join().getClass().getSimpleName();
        } catch (CompletionException e) {
            assertThat(e).hasCauseInstanceOf(InvalidValueException.class);
            if (namespace.equals(APP)) {
                assertThat(e).hasMessageNotContaining(SECRET);
            }
            return described(((InvalidValueException) e.getCause()).violations());
        }
    }

    private static String described(List<Violation> violations) {
        return violations.stream()
                .map(each -> each.key() + " " + each.rule() + " " + each.expected())
                .sorted()
                .toList()
                .toString();
    }

    private static <T> T any(List<T> all, Random random) {
        return all.get(random.nextInt(all.size()));
    }

    @Test
    void shouldShowNoPartOfAJsonValueThatBreaksItsSchema() {
        start(FIRST);
        confab.sealing("acme").to(FIRST.publicKey()).join();
        confab.schema(APP)
                .set(
                        Rule.jsonSchema("r", "{\"additionalProperties\": {\"type\": \"integer\"}}"),
                        Rule.parse("route", "type=json json-schema=r"))
                .join();

        for (String value : List.of("{\"hunter\": \"hunter\"}", "{\"hunter\": 1, \"hunter\": 2}")) {
            assertThatThrownBy(() -> confab.map(APP).put("route", value).join())
                    .hasMessageContaining("by json:r")
                    .hasMessageNotContaining(SECRET);
        }
    }

    @Test
    void shouldShowNoValueInTheTextsOfDifferencesAndFormatErrors(@TempDir Path home) throws IOException {
        start();
        ConfigMap map = confab.map(APP);
        long before = map.put("plain", SECRET).join().revision();
        confab.sealing("acme").to(FIRST.publicKey()).join();
        DryRun dryRun = map.dryRunImport(Map.of("new", SECRET), ImportMode.REPLACE);
        ImportResult imported =
                map.importValues(Map.of("new", SECRET), ImportMode.REPLACE).join();
        RollbackPreview preview = map.rollback().to(before).preview();

        assertThat(imported.difference().orElseThrow().added()).isEqualTo(Map.of("new", SECRET));
        assertThat(List.of(dryRun.differences().get(APP).toText(key -> false), preview.toText()))
                .allSatisfy(text -> assertThat(text).contains("plain", "new").doesNotContain(SECRET));
        assertThat(dryRun + " " + imported + preview).doesNotContain(SECRET);
        Path file = Files.writeString(home.resolve("a.yaml"), "hunter: 1\nhunter: 2\n");
        assertThatThrownBy(() -> confab.map("open").importFile(file, ImportMode.MERGE))
                .hasMessageContaining(SECRET);
        assertThatThrownBy(() -> map.importFile(file, ImportMode.MERGE))
                .isInstanceOf(ConfigFormatException.class)
                .hasMessageContaining("a.yaml:")
                .hasMessageNotContaining(SECRET);
    }

    @Test
    void shouldPreviewAnImportByThePlaintext(@TempDir Path home) throws IOException {
        start(FIRST);
        confab.sealing("acme").to(FIRST.publicKey()).join();
        ConfigMap map = confab.map(APP);
        map.importValues(Map.of("same", "1", "other", "2"), ImportMode.MERGE).join();
        Path file = Files.writeString(home.resolve("a.properties"), "same=1\nother=3\n");

        Difference preview = map.previewImport(file, ImportMode.MERGE);

        assertThat(preview.changed()).isEqualTo(Map.of("other", "3"));
        assertThat(map.importFile(file, ImportMode.MERGE).join().difference()).contains(preview);
    }

    @Test
    void shouldRollBackAcrossARotation() {
        start(FIRST, SECOND);
        ConfigMap map = confab.map(APP);
        confab.sealing("acme").to(FIRST.publicKey()).join();
        long then = map.importValues(Map.of("changed", "old", "resealed", "same"), ImportMode.MERGE)
                .join()
                .outcome()
                .revision();
        confab.sealing("acme").to(SECOND.publicKey()).join();
        assertThat(map.rollback().to(then).commit().join()).isInstanceOf(Outcome.Unchanged.class);
        confab.sealing("acme").reseal().join();
        long version = map.versioned("resealed").orElseThrow().version();
        map.put("changed", "new").join();

        Comparison preview = map.rollback().to(then).preview().differences().get(0);
        assertThat(map.rollback().to(then).dryRun().differences().get(APP).changed())
                .isEqualTo(preview.changed())
                .isEqualTo(Map.of("changed", new Comparison.Values("new", "old")));
        map.rollback().to(then).commit().join();

        assertThat(map.toMap()).isEqualTo(Map.of("changed", "old", "resealed", "same"));
        assertThat(map.versioned("resealed").orElseThrow().version()).isEqualTo(version);
        assertThat(map.export(ConfigFormat.JSON)).contains(SECOND.id()).doesNotContain(FIRST.id());
    }

    @Test
    void shouldRollBackWithoutAKeyAllButValuesOfAnEarlierOne() {
        start();
        ConfigMap map = confab.map(APP);
        long plain = map.put("k", SECRET).join().revision();
        confab.sealing("acme").to(FIRST.publicKey()).join();
        assertThat(map.rollback().to(plain).preview().isEmpty()).isFalse();
        long sealed = map.rollback().to(plain).commit().join().revision();
        String ciphertext = map.toMap().get("k");
        assertThat(FIRST.open(APP, "k", ciphertext)).isEqualTo(SECRET);

        map.put("k", "other").join();
        map.rollback().to(sealed).commit().join();
        assertThat(map.toMap()).containsEntry("k", ciphertext);

        confab.sealing("acme").to(SECOND.publicKey()).join();
        map.put("k", "other").join();
        assertThat(map.rollback().to(sealed).dryRun().failure()).containsInstanceOf(SealedException.class);
        assertThatThrownBy(() -> map.rollback().to(sealed).commit().join())
                .hasCauseInstanceOf(SealedException.class)
                .hasMessageContaining(FIRST.id());
    }

    @Test
    void shouldTakeTheLargestValueAndNameItsSize() {
        start(FIRST);
        confab.sealing("acme").to(FIRST.publicKey()).join();
        String largest = "x".repeat(786_335);

        confab.map(APP).put("k", largest).join();

        assertThat(confab.map(APP).get("k")).contains(largest);
        assertThatThrownBy(() -> confab.map(APP).put("k", largest + "x").join())
                .hasCauseInstanceOf(LimitExceededException.class)
                .hasMessageContaining("at most 786335 bytes of plaintext, and this has 786336");
    }

    private void start(SealKey... keys) {
        ConfabOptions.Builder options = ConfabOptions.builder();
        List.of(keys).forEach(key -> options.unseal("acme", key));
        confab = Confab.start(options.buildInMemory()).awaitReady(TestCluster.PATIENCE);
    }
}
