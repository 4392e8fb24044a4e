package dev.confab;

import static dev.confab.testing.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.history.BackupRequirement;
import dev.confab.history.HistoryOptions;
import dev.confab.runtime.NewerBackups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Neither a backup nor a restore gives up a better copy unasked. */
@Tag("slow")
final class BackupSafeguardsTest {

    @TempDir
    private Path home;

    private Path file;
    private Path shared;

    @BeforeEach
    void mount() throws IOException {
        file = home.resolve("nightly.backup");
        shared = Files.createDirectory(home.resolve("shared"));
    }

    private static ConfabOptions.Builder single() {
        return ConfabOptions.builder().single().cluster("test");
    }

    private ConfabOptions.Builder onDisk() {
        return single().node("a").dataDirectory(home.resolve("a"));
    }

    private static Confab start(ConfabOptions.Builder options) {
        return Confab.start(options.build()).awaitReady(PATIENCE);
    }

    private byte[] backUp(ConfabOptions.Builder options) throws IOException {
        try (Confab confab = start(options)) {
            confab.map("app").put("a", "saved").join();
            confab.backup(file);
        }
        return Files.readAllBytes(file);
    }

    private static long write(ConfabOptions.Builder options) {
        try (Confab confab = start(options)) {
            return confab.map("app").put("a", "later").join().revision();
        }
    }

    @Test
    void shouldNotReplaceTheBackupOfAnotherCluster() throws IOException {
        byte[] good = backUp(single());

        try (Confab other = start(single())) {
            for (int writes = 0; writes < 4; writes++) { // behind the file, level with it, and ahead
                for (BackupRequirement required : BackupRequirement.values()) {
                    assertThatThrownBy(() -> other.backup(file, required))
                            .hasMessageContainingAll("a backup of another cluster", "move it away");
                }
                other.map("app").put("a", "v" + writes).join();
            }
            assertThat(file).hasBinaryContent(good);

            Files.move(file, home.resolve("old.backup"));
            assertThat(other.backup(file)).isEqualTo(other.head().revision());
        }
    }

    @Test
    void shouldReplaceTheBackupOfTheClusterThatItBeganWith() throws IOException {
        backUp(single().backups(shared));

        try (Confab next = start(single().backups(shared))) {
            assertThat(next.backup(file)).isEqualTo(next.head().revision());
        }
    }

    @Test
    void shouldReplaceWhatIsNoBackupButNotOneOfALaterRelease() throws IOException {
        try (Confab confab = start(single())) {
            for (String junk : List.of("", "some text that is no backup", "confab-k\0\0\0\2\0\0\1\0\1")) {
                assertThat(confab.backup(Files.writeString(file, junk))).isPositive();
            }

            Files.writeString(file, "confab-k\0\0\0\77");
            assertThatThrownBy(() -> confab.backup(file)).hasMessageContaining("a later release");
        }
    }

    @Test
    void shouldWriteNoBackupWithoutHistoryUnlessAsked() throws IOException {
        byte[] whole = backUp(onDisk());

        try (Confab confab = start(onDisk().history(HistoryOptions.DEFAULT.off()))) {
            assertThatThrownBy(() -> confab.backup(file)).hasMessageContaining("BackupRequirement.VALUES_ONLY");
            assertThat(file).hasBinaryContent(whole);

            assertThat(confab.backup(file, BackupRequirement.VALUES_ONLY)).isPositive();
        }
    }

    @Test
    void shouldNotOutrankANewerAutomaticBackupUnlessAsked() throws IOException {
        backUp(onDisk().backups(shared));
        long newest = write(onDisk().backups(shared));

        assertRefusesUnlessAsked(newest);
    }

    @Test
    void shouldNotOutrankAClusterThatBeganWithAnAutomaticBackup() throws IOException {
        backUp(single().backups(shared));
        long newest = write(single().backups(shared));

        assertRefusesUnlessAsked(newest);
    }

    private void assertRefusesUnlessAsked(long newest) {
        assertThatThrownBy(() -> Confab.restore(target(), file))
                .hasMessageContainingAll("is newer, with revision " + newest + " ", "NewerBackups.DISCARD");
        assertThat(home.resolve("new")).doesNotExist();

        assertThat(Confab.restore(target(), file.toString(), NewerBackups.DISCARD)
                        .head()
                        .revision())
                .isLessThan(newest);
    }

    @Test
    void shouldRestoreIfTheAutomaticBackupsAreNoNewerOrDamaged() throws IOException {
        backUp(onDisk().backups(shared));
        long newest = write(onDisk().backups(shared));
        try (Stream<Path> files = Files.list(shared)) {
            Path last = files.filter(path -> path.toString().contains("0" + newest + ".2"))
                    .findFirst()
                    .orElseThrow();
            Files.writeString(last, "damaged");
        }

        assertThat(Confab.restore(target(), file).head().revision()).isLessThan(newest);
    }

    @Test
    void shouldRestoreOverTheBackupOfAnEmptyCluster() throws IOException {
        backUp(single());
        start(single().backups(shared)).close();

        assertThat(Confab.restore(target(), file).epoch()).isGreaterThan(1);
    }

    private ConfabOptions target() {
        return single().node("new")
                .dataDirectory(home.resolve("new"))
                .backups(shared)
                .build();
    }
}
