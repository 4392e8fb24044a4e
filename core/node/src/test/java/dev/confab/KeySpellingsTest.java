package dev.confab;

import static dev.confab.Verdicts.refusals;
import static dev.confab.Verdicts.warnings;
import static dev.confab.Verdicts.warningsIfForced;
import static dev.confab.model.ImportMode.MERGE;
import static dev.confab.model.ImportMode.REPLACE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.rollout.Step;
import dev.confab.schema.Rule;
import dev.confab.source.FileSource;
import dev.confab.source.FileSourceOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Second spellings of a key, and names that only look like spellings of each other. */
final class KeySpellingsTest {

    private static final String CODE = "key-spelling";

    private static Confab confab;

    private final String name = "n" + UUID.randomUUID();
    private final ConfigMap map = confab.map(name);

    @BeforeAll
    static void start() {
        confab = Confab.startInMemory();
    }

    @AfterAll
    static void close() {
        confab.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 500})
    void shouldRefuseASecondSpellingByEveryWayToPut(int otherKeys) {
        map.importValues(IntStream.range(0, otherKeys).boxed().collect(Collectors.toMap(i -> "k" + i, i -> "x")), MERGE)
                .join();
        map.put("pool.max-size", "5").join();

        refusals(CODE, map.put("pool.maxSize", "6"));
        refusals(CODE, map.put("POOL.MAX_SIZE", "6", Duration.ofHours(1)));
        refusals(CODE, put("pool[maxsize]").effectiveAt(Instant.now().plusSeconds(3_600)));
        refusals(
                CODE,
                confab.rollout()
                        .put(name, "pool.maxSize", "6")
                        .steps(Step.parse("1"))
                        .start());

        assertThat(warningsIfForced(CODE, put("pool.maxSize")))
                .singleElement()
                .asString()
                .contains("pool.maxSize in " + name + " is a second spelling of pool.max-size");
    }

    @Test
    void shouldRefuseTwoNewSpellingsInOneWrite() {
        assertThat(refusals(CODE, put("a-b").put(name, "aB", "1"))).hasSize(1);
        refusals(CODE, map.importValues(Map.of("ip-1-11", "1", "ip-11-1", "2"), REPLACE));
    }

    @Test
    void shouldOnlyWarnOfAnotherCaseOrAKeyWithItsOwnRule() {
        put("land.PL").put(name, "max-size", "1").commit().join();
        confab.schema(name).set(Rule.parse("*", "max-length=9")).join();
        refusals(CODE, put("max_size"));
        confab.schema(name).set(Rule.parse("max_size", "type=integer")).join();

        assertThat(warnings(put("land.pl"))).singleElement().asString().contains("land.PL");
        assertThat(warnings(put("max_size"))).singleElement().asString().contains("max-size");
    }

    @Test
    void shouldLetStoredSpellingsBeChangedRemovedAndRestored() {
        long both = put("a-b").put(name, "aB", "1").force(CODE).commit().join().revision();

        assertThat(warnings(confab.transaction().put(name, "aB", "2"))).isEmpty();
        assertThat(warnings(confab.transaction().remove(name, "aB"))).isEmpty();

        assertThat(map.rollback().to(both).commit().join().findings()).isEmpty();
        assertThat(map.toMap()).containsOnlyKeys("a-b", "aB");
    }

    @Test
    void shouldPassARenameAndAnotherLayer() {
        put("ip-1-11").commit().join();

        assertThat(warnings(put("ip-11-1").remove(name, "ip-1-11"))).isEmpty();
        assertThat(warnings(confab.transaction().put(name + "/child", "ip_11_1", "1")))
                .isEmpty();
        map.importValues(Map.of("IP_11_1", "1"), MERGE).join();
        map.importValues(Map.of("ip-1-11", "1"), REPLACE).join();

        assertThat(map.toMap()).containsOnlyKeys("ip-1-11");
    }

    @Test
    void shouldRefuseAMergeThatRemovesAnotherNumberUnlessItReplacesItsList(@TempDir Path home) throws IOException {
        put("ip-1-11").put(name, "zones[0].ip-1-11", "1").commit().join();
        Path file = Files.writeString(home.resolve("a.properties"), "ip-11-1=5");

        assertThat(refusals(CODE, map.importFile(file, MERGE)))
                .singleElement()
                .asString()
                .contains("replaces ip-1-11");
        try (FileSource source =
                confab.publishFrom(FileSourceOptions.file(file, name, MERGE).build())) {
            assertThat(source.publishNow().join().problem().orElseThrow().message())
                    .contains(CODE);
        }

        map.importValues(Map.of("zones[0].ip-11-1", "1"), MERGE).join();
        map.force(CODE).importFile(file, MERGE).join();
        assertThat(map.toMap()).containsOnlyKeys("ip-11-1", "zones[0].ip-11-1");
    }

    private Transaction put(String key) {
        return confab.transaction().put(name, key, "1");
    }
}
