package dev.confab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What an export or a backup does to a file that exists. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions and symbolic links")
final class UserFileTest {

    @Test
    void shouldFollowALinkAndKeepThePermissions(@TempDir Path home) throws IOException {
        Path file = Files.writeString(home.resolve("private"), "old");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        Path link = Files.createSymbolicLink(home.resolve("latest.properties"), file);

        try (Confab confab = Confab.startInMemory()) {
            confab.map("prod").put("password", "new").join();
            confab.map("prod").exportFile(link);
        }

        assertThat(link).isSymbolicLink();
        assertThat(file).hasContent("password=new");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void shouldNotPutAFileInThePlaceOfAPipe(@TempDir Path home) throws Exception {
        Path pipe = home.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();

        try (Confab confab = Confab.startInMemory()) {
            assertThatThrownBy(() -> confab.backup(pipe)).hasMessageContaining("not a regular file");
        }

        assertThat(Files.isRegularFile(pipe)).isFalse();
    }
}
