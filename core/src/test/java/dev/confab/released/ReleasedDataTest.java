package dev.confab.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.ConfigMap;
import dev.confab.model.InvalidValueException;
import dev.confab.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** What released versions wrote opens whole in this build. */
final class ReleasedDataTest {

    private static final List<String> RELEASES = List.of(
            "0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "1.0.0",
            "1.1.0");

    @TempDir
    private Path home;

    @ParameterizedTest
    @FieldSource("RELEASES")
    void shouldGoOnFromTheDirectoryOfAReleasedVersion(String release) throws IOException {
        // given
        ReleasedFiles files = new ReleasedFiles(release);
        ConfabOptions options = ReleasedData.options(files.unpackData(home));

        // when
        try (Confab confab = Confab.start(options).awaitReady(TestCluster.PATIENCE)) {
            confab.sync().join();

            // then
            assertThat(ReleasedData.describe(confab)).isEqualTo(files.expected());
            assertThat(confab.status().isVoter()).isTrue();
            writeByTheRules(confab);
        }
        try (Confab again = Confab.start(options).awaitReady(TestCluster.PATIENCE)) {
            assertThat(again.map(ReleasedData.ORDERS).get("checkout.timeout")).contains("2s");
        }
    }

    private static void writeByTheRules(Confab confab) {
        ConfigMap orders = confab.map(ReleasedData.ORDERS).within(TestCluster.PATIENCE);
        assertThatThrownBy(() -> orders.put("checkout.timeout", "2h").join())
                .hasCauseInstanceOf(InvalidValueException.class);
        assertThatThrownBy(() -> orders.put("route.b", "{}").join()).hasCauseInstanceOf(InvalidValueException.class);
        orders.put("checkout.timeout", "2s").join();
        confab.cancel(confab.pending().get(1)).join();
        assertThat(confab.pending()).hasSize(1);
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void shouldRestoreTheBackupOfAReleasedVersion(String release) throws IOException {
        // given
        ReleasedFiles files = new ReleasedFiles(release);
        ConfabOptions options = ReleasedData.options(home.resolve("restored"));

        // when
        Confab.restore(options, files.copy("backup", home));

        // then
        try (Confab confab = Confab.start(options).awaitReady(TestCluster.PATIENCE)) {
            assertThat(ReleasedData.describe(confab)).isEqualTo(files.expected());
            writeByTheRules(confab);
        }
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void shouldServeTheBundleOfAReleasedVersion(String release) throws IOException {
        // given
        ReleasedFiles files = new ReleasedFiles(release);
        ConfabOptions alone = ConfabOptions.builder()
                .cluster("released")
                .node("orders-2")
                .listen("127.0.0.1:0")
                .seeds("127.0.0.1:1")
                .dataDirectory(Files.createDirectory(home.resolve("new")))
                .bundle(files.copy("bundle", home))
                .build();
        // From 1.0.0 on, a bundle has the value beneath a temporary one.
        String bundled = release.startsWith("0.")
                ? files.expected()
                : files.expected().replace("\npool.max = 16, ", "\npool.max = 4, ");

        // when
        try (Confab confab = Confab.start(alone).awaitReady(Duration.ofMillis(200))) {

            // then
            assertThat(confab.isServingBundle()).isTrue();
            confab.layered(ReleasedData.ORDERS, ReleasedData.DEFAULTS)
                    .toMap()
                    .forEach((key, value) -> assertThat(bundled).contains("\n" + key + " = " + value + ", "));
            assertThat(confab.namespaces()).containsExactly(ReleasedData.DEFAULTS, ReleasedData.ORDERS);
            assertThat(confab.map(ReleasedData.ORDERS).size()).isEqualTo(5);
        }
    }
}
