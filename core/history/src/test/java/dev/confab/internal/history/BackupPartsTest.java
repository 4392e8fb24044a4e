package dev.confab.internal.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupPartsTest {
    private static final int PARTS = 20_000;
    private static final Path IO_COUNTERS = Path.of("/proc/thread-self/io");

    private final BackupParts parts = new BackupParts();
    private final List<String> added = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        parts.close();
    }

    @Test
    void shouldWriteManySmallPartsAtOnce() throws IOException {
        long before = systemCalls("syscw: ");

        spool(PARTS);

        assertThat(systemCalls("syscw: ") - before).isBetween(1L, PARTS / 100L);
    }

    @Test
    void shouldReadManySmallPartsAtOnceInEitherDirection() throws IOException {
        spool(PARTS);
        long before = systemCalls("syscr: ");

        parts.forEach(part -> {});
        parts.reverse();
        parts.forEach(part -> {});

        assertThat(systemCalls("syscr: ") - before).isBetween(1L, PARTS / 10L);
    }

    @Test
    void shouldKeepTheOrderIfItIsReversedInTheMiddleOfABatch() throws IOException {
        spool(PARTS);
        parts.reverse();
        Collections.reverse(added);
        spool(1_000);

        assertThat(parts.stream().map(part -> new String(part, UTF_8)).toList()).isEqualTo(added);
    }

    private void spool(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            String part = added.size() + "x".repeat(200);
            added.add(part);
            parts.spool(part.getBytes(UTF_8), directory);
        }
    }

    private static long systemCalls(String counter) throws IOException {
        assumeTrue(Files.isReadable(IO_COUNTERS), "only Linux counts the system calls of a thread");
        return Files.readAllLines(IO_COUNTERS).stream()
                .filter(line -> line.startsWith(counter))
                .mapToLong(line -> Long.parseLong(line.substring(counter.length())))
                .sum();
    }
}
