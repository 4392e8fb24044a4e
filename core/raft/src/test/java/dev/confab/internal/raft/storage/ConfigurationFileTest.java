package dev.confab.internal.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.journal.Disk;
import dev.confab.internal.journal.RealDisk;
import io.atomix.protocols.raft.storage.system.Configuration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConfigurationFileTest {

    @Test
    void shouldRestoreEachCopyFromTheOther(@TempDir Path home) throws IOException {
        Disk disk = new RealDisk(home);
        ConfigurationFile.open(disk).write(new Configuration(7, 1, 1, new ArrayList<>()));

        for (String damaged : List.of(ConfigurationFile.COPY, ConfigurationFile.NAME, ConfigurationFile.COPY)) {
            Files.write(home.resolve(damaged), new byte[] {1, 2, 3});

            assertThat(ConfigurationFile.open(disk).current())
                    .as(damaged)
                    .isNotNull()
                    .matches(read -> read.index() == 7);
        }
    }
}
