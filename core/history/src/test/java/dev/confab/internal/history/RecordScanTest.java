package dev.confab.internal.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.confab.history.AuditChange;
import dev.confab.history.AuditEntry;
import dev.confab.history.HistoryOptions;
import dev.confab.history.HistoryRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecordScanTest {

    @TempDir
    private Path directory;

    @Test
    void shouldReadWhatTheAuditReadsFromMemoryAndFromDisk() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        Shop shop = new Shop(directory, HistoryOptions.DEFAULT);
        for (int i = 0; i < 20; i++) {
            String key = "key" + random.nextInt(3);
            shop.put("app", key, i + "ü".repeat(random.nextInt(100_000)));
            if (random.nextBoolean()) {
                shop.remove("app", key);
            }
            if (i == 12) {
                shop.history().flush();
            }
        }
        try (History history = shop.history()) {
            List<AuditEntry> scanned = new ArrayList<>();
            for (CommitStamp commit : history.lastCommits(30)) {
                List<AuditChange> changes = new ArrayList<>();
                AuditEntry bare = history.scan(commit, changes::add).orElseThrow();
                scanned.add(new AuditEntry(
                        bare.revision(),
                        bare.time(),
                        bare.author(),
                        bare.node(),
                        bare.reason(),
                        bare.refusal(),
                        changes));
            }

            assertThat(scanned)
                    .as("seed %d", seed)
                    .isNotEmpty()
                    .isEqualTo(history.audit(HistoryRange.last(30)).entries());
        }
    }

    @Test
    void shouldRefuseARecordWithAWrongChecksum() throws IOException {
        Path file = Files.write(directory.resolve("segment"), new byte[] {0, 0, 0, 0, 1, 2, 3});

        assertThatThrownBy(() -> RecordScan.scan(new RecordLocation.Filed(file, 4, 3), change -> {}))
                .hasMessageContaining("has a damaged record at 4");
    }
}
