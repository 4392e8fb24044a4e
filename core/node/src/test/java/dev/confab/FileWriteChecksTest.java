package dev.confab;

import static dev.confab.model.ImportMode.MERGE;
import static dev.confab.model.ImportMode.REPLACE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.confab.format.ConfigFormat;
import dev.confab.format.ConfigFormatException;
import dev.confab.model.ImportMode;
import dev.confab.schema.Rule;
import dev.confab.source.FileSource;
import dev.confab.source.FileSourceOptions;
import dev.confab.testing.TestCluster;
import dev.confab.testing.TestSealKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** YAML's booleans, and forgotten and unknown profiles, in imports and file sources. */
@Tag("slow")
final class FileWriteChecksTest {

    private static final String PRODUCTION = "\n---\nspring.config.activate.on-profile: production\n";
    private static final String PROFILED = "host: localhost" + PRODUCTION + "host: db";
    private static final TestSealKey KEY = TestSealKey.generate();

    private final Confab confab = Confab.start(
                    ConfabOptions.builder().unseal("vault", KEY.key()).build())
            .awaitReady(TestCluster.PATIENCE);
    private final ConfigMap orders = confab.map("prod/orders");

    @TempDir
    private Path home;

    @AfterEach
    void close() {
        confab.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"on", "On", "OFF", "yes", "No", "[a, NO]", "!!bool oFf"})
    void shouldRefuseAnUnquotedWordUnlessItsCodeIsForced(String value) {
        String text = "a: 1\nmode: " + value;

        assertRefused(orders.force("plaintext"), text, "orders.yml", "(line 2)", "force(\"yaml-boolean\")");

        load(orders.force("yaml-boolean"), text);
        load(confab.map("other").force(), text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mode: 'off'",
                "mode: !!str off",
                "mode: oFf",
                "mode: y",
                "logging.level.org.hibernate: off",
                "logging.threshold.console: OFF",
                "quarkus.log.category.\"io.netty\".level: OFF",
                "'%prod': {quarkus: {log: {min-level: OFF}}}",
                "a: 1" + PRODUCTION + "mode: off"
            })
    void shouldPassTextsLogLevelsAndUnusedDocuments(String text) {
        load(orders, text);
    }

    @Test
    void shouldPassStoredWordsAlsoIfTheyMoveOrAreRespelled() {
        load(orders.force(), "safeMode: off\nlands: [SE, NO]");
        orders.put("safeMode", "strict", Duration.ofHours(1)).join();

        load(orders, "safe-mode: off\nlands: [DK, SE, NO]");

        assertRefused(orders, "safe-mode: on\nlands: [DK, SE, NO]", "of safe-mode (line 1) is");
        assertRefused(orders, "lands: [DK, SE, NO, NO]", "of lands[3] (line 1) is");
    }

    @Test
    void shouldImportItsOwnExport() {
        orders.importValues(Map.of("mode", "off", "lands[0]", "NO"), REPLACE).join();

        load(confab.map("copy"), orders.export(ConfigFormat.YAML));
    }

    @Test
    void shouldCompareWithThePlaintextOfSealedValues() {
        ConfigMap vault = confab.map("vault");
        confab.sealing("vault").to(KEY.publicKey()).join();
        load(vault.force(), "mode: off\n" + PROFILED, "production");

        load(vault, "mode: off\n" + PROFILED, "production");

        assertRefused(vault, "mode: on", "yaml-boolean");
        assertRefused(vault, PROFILED, "replaces what vault has");
    }

    @Test
    void shouldRefuseToReplaceTheValueOfAProfileUnlessThatIsMeant() {
        load(orders, PROFILED, "production");

        assertRefused(orders, PROFILED, "for production: host (line 4)", "force(\"missing-profile\")");

        load(orders.force("missing-profile"), PROFILED);
        load(orders, PROFILED, "production");
        load(orders, PROFILED, "default");
        load(orders, PROFILED.replace("localhost", "laptop"));
        assertThat(orders.toMap()).isEqualTo(Map.of("host", "laptop"));
    }

    @Test
    void shouldCountTheValueOfAProfileOnlyIfTheWriteTouchesIt() {
        String text = "a: 1" + PRODUCTION + "pool: 50";
        load(orders, text, "production");

        load(orders, MERGE, text);

        assertRefused(orders, text, "pool (line 4)");
    }

    @Test
    void shouldPassAProfileForOtherFilesBesideOneThatTheFileNames() {
        String text = PROFILED + "\n---\nspring.config.activate.on-profile: docker\nport: 1";

        load(orders, text, "docker", "mysql");
        load(orders.force("unknown-profile"), text, "mysql");

        for (String mistyped : new String[] {"prodution", "prod"}) {
            assertThatThrownBy(() -> load(orders, text, "docker", mistyped))
                    .hasMessageContainingAll("the profile " + mistyped + ",", "force(\"unknown-profile\")");
        }
    }

    @Test
    void shouldPublishAWordOnceItsKeyHasAType() {
        FileSource source = confab.publishFrom(source("a: 1\nmode: off").build());

        assertThat(problem(source)).contains("orders.yml", "mode (line 2)", "force(\"yaml-boolean\")");
        assertThat(orders.toMap()).isEmpty();

        confab.schema("prod").set(Rule.parse("mode", "one-of=on,off")).join();
        await().atMost(Duration.ofMinutes(1)).until(() -> orders.toMap().containsKey("mode"));
    }

    @Test
    void shouldPublishWithoutAProfileOnlyByForce() {
        load(orders, PROFILED, "production");

        try (FileSource source = confab.publishFrom(source(PROFILED).build())) {
            assertThat(problem(source)).contains("force(\"missing-profile\")");
            assertThat(orders.toMap()).containsEntry("host", "db");
        }

        confab.publishFrom(source(PROFILED).force("missing-profile").build())
                .publishNow()
                .join();
        assertThat(orders.toMap()).containsEntry("host", "localhost");
    }

    @Test
    void shouldPublishNoNewPasswordBesideASealedLayer() {
        confab.sealing("prod/orders/secrets").to(KEY.publicKey()).join();

        FileSource source = confab.publishFrom(source("smtp.password: hunter2").build());

        assertThat(problem(source)).contains("prod/orders/secrets").doesNotContain("hunter2");
        assertThat(orders.toMap()).isEmpty();
    }

    private FileSourceOptions.Builder source(String text) {
        return FileSourceOptions.file(write(text), "prod/orders", REPLACE);
    }

    private static String problem(FileSource source) {
        return source.publishNow().join().problem().orElseThrow().message();
    }

    private void assertRefused(ConfigMap map, String text, String... parts) {
        assertThatThrownBy(() -> load(map, text))
                .isInstanceOf(ConfigFormatException.class)
                .hasMessageContainingAll(parts);
    }

    private void load(ConfigMap map, String text, String... profiles) {
        load(map, REPLACE, text, profiles);
    }

    private void load(ConfigMap map, ImportMode mode, String text, String... profiles) {
        map.importFile(write(text), mode, profiles).join();
    }

    private Path write(String text) {
        try {
            return Files.writeString(home.resolve("orders.yml"), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
