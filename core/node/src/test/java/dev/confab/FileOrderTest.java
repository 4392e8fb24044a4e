package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.confab.format.ConfigFormat;
import dev.confab.history.AuditChange;
import dev.confab.history.Comparison;
import dev.confab.history.HistoryOptions;
import dev.confab.history.HistoryRange;
import dev.confab.history.KeyMove;
import dev.confab.history.PastCommit;
import dev.confab.model.ImportMode;
import dev.confab.model.Outcome;
import dev.confab.settings.Setting;
import dev.confab.settings.ValueType;
import dev.confab.source.FileSource;
import dev.confab.source.FileSourceOptions;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys of a file keep their order on a node. */
@Tag("slow")
final class FileOrderTest {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    private Path home;

    private Confab confab = Confab.startInMemory();

    record Access(Map<String, String> rules) {
        Access() {
            this(Map.of());
        }
    }

    @AfterEach
    void close() {
        confab.close();
    }

    @Test
    void shouldBringAChangeOfOrderAloneToSettingsAndUndoIt() {
        Setting<Access> access = confab.layered("shop").bind("", Access.class);
        long sorted = write("a b c").revision();
        long first = write("c a b").revision();
        confab.awaitListeners(PATIENCE);
        List<String> heard = new CopyOnWriteArrayList<>();
        access.onChange((before, now) -> heard.add(String.join(" ", now.rules().keySet())));

        assertThat(write("c a b")).isInstanceOf(Outcome.Unchanged.class);
        write("b c a");
        confab.awaitListeners(PATIENCE);
        shop().rollback().to(first).commit().join();
        confab.awaitListeners(PATIENCE);
        shop().rollback().to(sorted).commit().join();
        confab.awaitListeners(PATIENCE);

        assertThat(heard).containsExactly("b c a", "c a b", "a b c");
    }

    @Test
    void shouldLeaveWhatIsSortedAndWhatHasNoOrder() {
        write("b a");

        shop().importValues(new HashMap<>(file("a b c")), ImportMode.REPLACE).join();
        shop().importValues(shop().toMap(), ImportMode.REPLACE).join();

        assertThat(exported()).isEqualTo("b a c");
        assertThat(shop().toMap().keySet()).containsExactly("rules.a", "rules.b", "rules.c");
        assertThat(confab.namespaces()).containsExactly("shop");
    }

    @Test
    void shouldCompareTheOrderAndExpiriesOfTwoNamespaces() {
        write("b a");
        confab.map("copy").importValues(file("a b"), ImportMode.REPLACE).join();
        confab.map("copy").put("rules.a", "v", Duration.ofHours(1)).join();

        Comparison diff = confab.diff("shop", "copy");

        assertThat(diff.isEmpty()).isTrue();
        assertThat(diff.toText()).contains("\n~rules.a now comes first\n~rules.a is temporary until 20");
    }

    @Test
    void shouldDateTheExpiryOfADryRunFromNowAndNotFromTheLastCommit() {
        write("a");
        Instant committed = Instant.now();
        await().until(() -> Instant.now().isAfter(committed.plusMillis(50)));

        DryRun dryRun = confab.transaction()
                .put("shop", "rules.a", "t", Duration.ofHours(1))
                .dryRun();

        assertThat(dryRun.differences().get("shop").expiries().get(0).after().orElseThrow())
                .isAfter(committed.plusMillis(40).plus(Duration.ofHours(1)));
    }

    @Test
    void shouldGiveKeysTheirPlacesBackAndLeaveTheirValues() {
        long before = write("c b a").revision();
        write("a c b");
        shop().put("rules.a", "later").join();
        Rollback rollback = confab.rollback().places("shop", "rules.a").to(before);

        assertThat(rollback.preview().isEmpty()).isFalse();
        rollback.commit().join();

        assertThat(exported()).isEqualTo("c b a");
        assertThat(shop().toMap()).containsEntry("rules.a", "later");
    }

    @Test
    void shouldWarnIfARollbackMakesATemporaryValuePermanent() {
        long permanent = write("a").revision();
        long temporary = shop().put("rules.a", "0", Duration.ofHours(1)).join().revision();
        shop().put("rules.a", "5").join();
        Rollback rollback = shop().rollback().to(temporary);

        assertThat(rollback.dryRun().warnings()).singleElement().asString().contains("permanent ones: rules.a");
        assertThat(rollback.commit().join().warnings()).hasSize(1);
        assertThat(shop().rollback().to(permanent).commit().join().warnings()).isEmpty();
    }

    @Test
    void shouldPreviewAFileThatOnlyMovesKeys() throws IOException {
        write("b a");
        Path file = Files.writeString(home.resolve("shop.yml"), "rules: {a: v, b: v}");

        assertThat(shop().previewImport(file, ImportMode.MERGE).moves())
                .containsExactly(new KeyMove(List.of("rules.a"), Optional.empty()));
    }

    @Test
    void shouldWarnThatAFirstOrderChangesAMapOfSeveralLayersAndUndoIt() {
        confab.map("global").put("rules.admin", "v").join();
        Setting<Access> access = confab.layered("shop").bind("", Access.class);
        long sorted = write("all").revision();

        assertThat(write("z all").warnings()).singleElement().asString().contains("shop", "rules", "highest layer");
        assertThat(write("all z b").warnings()).isEmpty();
        confab.rollback().keys("shop", "rules.z", "rules.b").to(sorted).commit().join();

        confab.awaitListeners(PATIENCE);
        assertThat(access.get().rules().keySet()).containsExactly("admin", "all");
    }

    @Test
    void shouldMakeNoNoise() {
        assertThat(shop().dryRunImport(file("b a"), ImportMode.REPLACE).differences())
                .containsOnlyKeys("shop");
        write("b a");
        write("a b");

        assertThat(confab.audit(HistoryRange.last(2)).entries())
                .map(entry -> entry.changes().stream().map(AuditChange::what).toList())
                .containsExactly(List.of("order"), List.of("value", "value"));
    }

    @Test
    void shouldCountAChangeOfOrderAsAConflict() {
        long seen = write("b a c").revision();
        write("c b a");

        assertThat(shop().importIfRevision(file("a c b"), ImportMode.REPLACE, seen)
                        .join())
                .isInstanceOf(Outcome.Conflict.class);
        assertThat(shop().rollback().to(seen).ifRevision(seen).commit().join()).isInstanceOf(Outcome.Conflict.class);
    }

    @Test
    void shouldKeepThePlaceOfATemporaryValue() {
        write("c b a");
        shop().put("rules.b", "other", Duration.ofHours(1)).join();

        assertThat(exported()).isEqualTo("c b a");
        assertThat(confab.pending()).hasSize(1);
    }

    @Test
    void shouldComeFromAFileSourceAndGoIntoABundle() throws IOException {
        Path file = Files.writeString(home.resolve("shop.yml"), "rules: {c: v, a: v, b: v}");
        try (FileSource source = confab.publishFrom(
                FileSourceOptions.file(file, "shop", ImportMode.REPLACE).build())) {
            await().atMost(PATIENCE).until(() -> source != null && shop().size() == 3);
        }
        Path bundle = home.resolve("bundle");
        confab.bundle(bundle);

        use(Confab.startInMemory(bundle));

        assertThat(exported()).isEqualTo("c a b");
    }

    @Test
    void shouldComeFromInitialValuesAgainAfterAReset() throws IOException {
        Files.writeString(home.resolve("shop.yml"), "rules: {c: v, a: v, b: v}");
        use(Confab.startInMemory(home));
        write("b c a");

        confab.reset();

        assertThat(exported()).isEqualTo("c a b");
    }

    @Test
    void shouldWorkUnderASealAndSurviveARestore() {
        TestSealKey key = TestSealKey.generate();
        use(Confab.start(single("first").unseal("shop", key.key()).build()).awaitReady(PATIENCE));
        confab.sealing("shop").to(key.publicKey()).join();
        Setting<Map<String, String>> rules =
                shop().setting("rules", ValueType.mapOf(String.class, String.class), Map.of());
        long first = write("b a c").revision();
        write("c b a");
        assertThat(rules.get().keySet()).containsExactly("c", "b", "a");

        confab.backup(home.resolve("backup"));
        confab.close();
        ConfabOptions options = single("second").unseal("shop", key.key()).build();
        Confab.restore(options, home.resolve("backup"));
        use(Confab.start(options).awaitReady(PATIENCE));

        assertThat(exported()).isEqualTo("c b a");
        confab.awaitHistory(PATIENCE);
        assertThat(shop().history(HistoryRange.last(5)).commits())
                .flatMap(PastCommit::moves)
                .hasSize(1);
        assertThat(shop().diff(first, confab.head().revision()).toText()).contains("~rules.c now comes first");
        confab.rollback().keys("shop", "rules.c").to(first).commit().join();
        assertThat(exported()).isEqualTo("b a c");
        write("c b a");
        shop().rollback().to(first).commit().join();
        assertThat(exported()).isEqualTo("b a c");
    }

    @Test
    void shouldRollBackToLabelsThatAreOlderThanTheHistory() {
        use(Confab.start(
                single("node").history(HistoryOptions.DEFAULT.commits(2)).build()));
        shop().label("sorted", write("a b c").revision()).join();
        shop().label("good", write("b a c").revision()).join();
        for (int i = 0; i < 6; i++) {
            write("c b a x" + i);
        }

        assertThat(shop().diff("good").moves())
                .map(KeyMove::toString)
                .containsExactly("rules.c now comes first", "rules.x5 now comes after rules.a");
        assertThat(shop().diff("sorted").moves()).flatMap(KeyMove::keys).hasSize(3);
        shop().rollback().to("good").commit().join();
        assertThat(exported()).isEqualTo("b a c");
        shop().rollback().to("sorted").commit().join();
        assertThat(exported()).isEqualTo("a b c");
    }

    private ConfabOptions.Builder single(String directory) {
        return ConfabOptions.builder()
                .cluster("shop")
                .node("one")
                .listen("127.0.0.1:0")
                .single()
                .dataDirectory(home.resolve(directory));
    }

    private void use(Confab other) {
        confab.close();
        confab = other;
    }

    private ConfigMap shop() {
        return confab.map("shop");
    }

    private Outcome write(String names) {
        return shop().importValues(file(names), ImportMode.REPLACE).join().outcome();
    }

    private static Map<String, String> file(String names) {
        Map<String, String> values = new LinkedHashMap<>();
        List.of(names.split(" ")).forEach(name -> values.put("rules." + name, "v"));
        return values;
    }

    private String exported() {
        Map<String, String> read = ConfigFormat.YAML.parse("export", shop().export(ConfigFormat.YAML), Set.of());
        return String.join(" ", read.keySet()).replace("rules.", "");
    }
}
