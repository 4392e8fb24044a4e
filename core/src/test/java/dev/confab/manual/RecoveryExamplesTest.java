package dev.confab.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.Recovery;
import dev.confab.runtime.Recovered;
import dev.confab.runtime.Restored;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecoveryExamplesTest {

    @TempDir
    private Path home;

    private static void backup(Confab confab, Path file) {
        long revision = confab.backup(file);
        assertThat(revision).isEqualTo(confab.head().revision());
    }

    private static Confab restore(ConfabOptions options, Path file) {
        Restored restored = Confab.restore(options, file); // into a data directory that was never used
        System.out.println(restored.describe());
        Confab confab = Confab.start(options).awaitReady(Duration.ofSeconds(30));
        return confab;
    }

    private static void look(ConfabOptions options, Duration survey) {
        Confab.recover(options, Recovery.look().survey(survey)); // changes nothing, its exception tells what it found
    }

    private static void recover(ConfabOptions options, Duration survey) {
        Recovered recovered =
                Confab.recover(options, Recovery.look().survey(survey).force());
        System.out.println(recovered.describe());
    }

    @Test
    void shouldGoOnFromABackup() {
        Path file = home.resolve("shop.backup");
        try (Confab confab = Confab.start(options("old")).awaitReady(Duration.ofSeconds(30))) {
            confab.map("prod/acme/orders").put("limit", "7").join();
            backup(confab, file);
        }

        try (Confab confab = restore(options("new"), file)) {
            assertThat(confab.map("prod/acme/orders").get("limit")).contains("7");
            assertThat(confab.head().epoch().counter()).isGreaterThan(1);
        }
    }

    /** A node that does recover takes half a minute to find out that nobody else is there; RecoverTest has that. */
    @Test
    void shouldRecoverOnlyFromACopy() {
        Duration survey = Duration.ofSeconds(30);

        assertThatThrownBy(() -> look(options("none"), survey))
                .hasMessageContaining("choose the node with the newest one");
        assertThatThrownBy(() -> recover(options("none"), survey))
                .hasMessageContaining("choose the node with the newest one");
    }

    private ConfabOptions options(String directory) {
        return ConfabOptions.builder().dataDirectory(home.resolve(directory)).build();
    }
}
