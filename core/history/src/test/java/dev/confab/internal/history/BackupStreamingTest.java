package dev.confab.internal.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.history.HistoryOptions;
import dev.confab.internal.state.SystemNamespaces;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupStreamingTest {

    private static final int LABELS = 12;

    @TempDir
    private Path home;

    private Shop shop;
    private Path file;

    @BeforeEach
    void fill() {
        file = home.resolve("backup");
        shop = new Shop(home.resolve("history"), HistoryOptions.DEFAULT);
        for (int i = 0; i < LABELS; i++) {
            long revision = shop.put("app", "table", i + "x".repeat(100_000));
            shop.put(SystemNamespaces.labels("app"), "v" + i, Long.toString(revision));
        }
        shop.history().flush();
        try (Backup backup = shop.history().backup()) {
            BackupFile.write(file, backup);
        }
    }

    @Test
    void shouldWriteTheSameBytesIfTheFilesOfTheHistoryAreDeletedMeanwhile() throws IOException {
        try (Backup backup = shop.history().backup()) {
            for (Path dropped : HistorySegments.paths(home.resolve("history"), "")) {
                Files.delete(dropped);
            }
            BackupFile.write(home.resolve("later"), backup);
        }

        assertThat(Files.mismatch(file, home.resolve("later"))).isNegative();
    }

    @Test
    void shouldKeepCommitsAndLabelledRevisionsInFilesUntilItIsClosed() {
        for (Backup backup : new Backup[] {shop.history().backup(), BackupFile.read(file)}) {
            backup.close();

            assertThatThrownBy(() -> backup.records().get(2 * LABELS)).isInstanceOf(UncheckedIOException.class);
            assertThatThrownBy(() -> backup.labelled().get(LABELS - 1)).isInstanceOf(UncheckedIOException.class);
        }
    }

    @Test
    void shouldInstallWhatItVerifiedAndLeaveNoSpool() throws IOException {
        Path spool = Files.createDirectory(home.resolve("spool"));
        Path restored = home.resolve("restored");
        try (Backup backup = BackupFile.read("backup", () -> Files.newInputStream(file), spool)) {
            Files.writeString(file, "overwritten");
            backup.writeHistory(restored, Shop.NODE, HistoryOptions.DEFAULT.bytes(8 << 20));
        }

        History history = History.in(
                restored, Shop.NODE, HistoryOptions.DEFAULT, shop.stateAt(shop.revision()), (task, delay) -> {});
        try (Backup again = history.backup()) {
            assertThat(again.records()).hasSize((int) shop.revision());
            assertThat(again.labelled()).hasSize(LABELS);
        }
        assertThat(spool).isEmptyDirectory();
    }
}
