package dev.confab.cli.agent;

import dev.confab.testing.Sleep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** A program that reads every file in and below a directory all the time, whatever its name. Thread-safe. */
final class DirectoryReader implements AutoCloseable {
    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Void> reading;
    private volatile boolean isClosed;

    DirectoryReader(Path directory) {
        reading = CompletableFuture.runAsync(() -> read(directory), task -> new Thread(task).start());
    }

    private void read(Path directory) {
        while (!isClosed) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    seen.add(Files.readString(file));
                }
            } catch (IOException | UncheckedIOException e) {
                // a file was renamed meanwhile
            }
            Sleep.atLeast(Duration.ofMillis(1));
        }
    }

    Set<String> seen() {
        return seen;
    }

    @Override
    public void close() {
        isClosed = true;
        reading.join();
    }
}
