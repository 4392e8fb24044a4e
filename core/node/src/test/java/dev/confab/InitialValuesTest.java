package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.fixtures.SeededTest;
import dev.confab.model.ImportMode;
import dev.confab.model.InvalidValueException;
import dev.confab.rollout.Step;
import dev.confab.schema.Rule;
import dev.confab.sealing.PublicSealKey;
import dev.confab.source.FileSource;
import dev.confab.source.FileSourceOptions;
import dev.confab.testing.LogCapture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class InitialValuesTest {

    private static final PublicSealKey KEY =
            PublicSealKey.raw(Base64.getDecoder().decode("hSDwCYkwp1R0i33ctD73Wg2/Og0mOBr066SpjqqbTmo="));
    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    private Path directory;

    @Test
    void shouldBeginWithTheValuesAndSchemasOfADirectory() throws IOException {
        write("prod/orders.yml", "size: 1\n---\nspring.config.activate.on-profile: large\nsize: 9\n");
        write("prod/orders.schema", "size: type=integer");

        try (Confab plain = Confab.startInMemory(directory);
                Confab large = Confab.startInMemory(directory, "large")) {
            assertThat(plain.map("prod/orders").get("size")).contains("1");
            assertThat(large.map("prod/orders").get("size")).contains("9");
            assertThatThrownBy(
                            () -> plain.map("prod/orders").put("size", "many").join())
                    .hasCauseInstanceOf(InvalidValueException.class);
        }
    }

    @Test
    void shouldBeginWithABundleWithoutItsSealedValues() {
        Path bundle = directory.resolve("bundle");
        try (Confab source = Confab.startInMemory()) {
            source.sealing("secret").to(KEY).join();
            source.transaction()
                    .put("prod", "a", "1")
                    .put("secret", "password", "p")
                    .commit()
                    .join();
            source.bundle(bundle);
            assertThatThrownBy(source::reset).hasMessageContaining("cannot undo the seal of [secret]");
        }

        try (Confab confab = Confab.startInMemory(bundle)) {
            assertThat(contents(confab)).isEqualTo(Map.of("prod", List.of(Map.of("a", "1"), List.of(), Map.of())));
        }
    }

    @Test
    void shouldLeaveOutASealedValueThatItsSchemaRequires() throws IOException {
        write("prod.properties", "password=" + KEY.seal("prod", "password", "p"));
        write("prod.schema", "password: required");

        try (LogCapture log = new LogCapture();
                Confab confab = Confab.startInMemory(directory)) {
            confab.map("prod").put("password", "test").join();
            confab.reset();

            assertThat(confab.map("prod").get("password")).isEmpty();
            assertThat(confab.schema("prod").rules()).hasSize(1);
            assertThat(log.lines()).anyMatch(line -> line.contains("sealed values of prod: password"));
        }
    }

    @Test
    void shouldSayWhyValuesCannotBeUsed() throws IOException {
        assertRefused(directory, "has no file of values");
        assertRefused(directory.resolve("missing"), "found nothing at");
        assertRefused(write("prod.yml", "size: many"), "the file of one namespace");
        assertRefused(write("notes.txt", "x".repeat(100)), "does not begin like a bundle");
        write("prod.schema", "size: type=integer");
        assertRefused(directory, "many");
        write("prod.json", "{\"a\":1}");
        assertRefused(directory, "are both for prod");
        write("prod.json", "{}");
        assertRefused(directory, "is empty; fill or delete it");
    }

    @Test
    void shouldBeginWithMoreNamespacesThanOneCommitHolds() throws IOException {
        for (int i = 0; i < 600; i++) {
            write("n" + i + ".properties", "a=1");
            write("n" + i + ".schema", "a: required");
        }
        try (Confab confab = Confab.startInMemory(directory)) {
            assertThat(confab.namespaces()).hasSize(600);
        }
    }

    @Test
    void shouldNeverResetARealNode() {
        try (Confab confab = Confab.start().awaitReady(Duration.ofMinutes(1))) {
            confab.map("prod").put("a", "1").join();

            assertThatThrownBy(confab::reset).hasMessageContaining("only a node in memory");
            assertThat(confab.map("prod").get("a")).contains("1");
        }
    }

    @Test
    void shouldPublishTheSameFileAgainAfterAReset() throws IOException {
        Path file = write("prod.properties", "a=1");
        try (Confab confab = Confab.startInMemory()) {
            for (int test = 0; test < 2; test++) {
                FileSource source = confab.publishFrom(
                        FileSourceOptions.file(file, "prod", ImportMode.MERGE).build());
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> confab.map("prod").get("a").isPresent());
                source.close();
                confab.reset();
                assertThat(contents(confab)).isEmpty();
            }
        }
    }

    @SeededTest(3)
    void shouldUndoRandomWrites(long seed) throws IOException {
        write("n0.properties", "k0=1\nk1=1\nk2=1\nneeded=1");
        write("n0.schema", "needed: required");
        Random random = new Random(seed);
        try (Confab confab = Confab.startInMemory(directory)) {
            Map<String, List<?>> initial = contents(confab);
            for (int round = 0; round < 15; round++) {
                for (int key = 0; key < 5; key++) {
                    change(confab, "n" + random.nextInt(2), "k" + key, random);
                }

                confab.reset();

                assertThat(contents(confab)).as("seed %d", seed).isEqualTo(initial);
                assertThat(confab.pending()).isEmpty();
                assertThat(confab.rollouts())
                        .noneMatch(rollout -> rollout.phase().isOpen());
            }
        }
    }

    private static void change(Confab confab, String namespace, String key, Random random) {
        Transaction write = confab.transaction();
        switch (random.nextInt(7)) {
            case 0 -> write.put(namespace, key, "2").commit().join();
            case 1 -> write.remove(namespace, key).commit().join();
            case 2 -> write.put(namespace, key, "1", HOUR).commit().join();
            case 3 ->
                write.put(namespace, key, "3", HOUR)
                        .effectiveAt(Instant.now().plusMillis(random.nextInt(100)))
                        .commit()
                        .join();
            case 4 -> {
                if (confab.rollouts().stream()
                        .noneMatch(rollout -> rollout.phase().isOpen())) {
                    confab.rollout()
                            .put(namespace, key, "4")
                            .steps(Step.nodes(1))
                            .observe(HOUR)
                            .start()
                            .join();
                }
            }
            case 5 -> confab.map("n0").label(key).join();
            default -> {
                write.put(namespace, key, "true").commit().join();
                confab.schema(namespace)
                        .set(Rule.parse(key, "required type=boolean"))
                        .join();
            }
        }
    }

    /** The values, rules and labels of each namespace that has any. */
    private static Map<String, List<?>> contents(Confab confab) {
        Map<String, List<?>> all = new TreeMap<>();
        confab.namespaces()
                .forEach(name -> all.put(
                        name,
                        List.of(
                                confab.map(name).toMap(),
                                confab.schema(name).rules(),
                                confab.map(name).labels())));
        all.values().removeIf(List.of(Map.of(), List.of(), Map.of())::equals);
        return all;
    }

    private static void assertRefused(Path path, String reason) {
        assertThatThrownBy(() -> Confab.startInMemory(path))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll(path.toString(), reason);
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve("prod"));
        return Files.writeString(directory.resolve(name), text);
    }
}
