package dev.confab.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A new directory that only this user can read, deleted when it is closed. */
public record TemporaryDirectory(Path path, Consumer<String> warnings) implements AutoCloseable {

    /**
     * Creates one that only this user can read.
     *
     * @param named the value of {@code TMPDIR}; without one, {@code /dev/shm} serves a container whose root file system is read-only
     * @throws RefusedException if no place is writable
     */
    public static TemporaryDirectory create(@Nullable String named, Consumer<String> warnings) {
        List<String> places = named == null || named.isBlank()
                ? List.of(System.getProperty("java.io.tmpdir"), "/dev/shm")
                : List.of(named);
        StringBuilder failures = new StringBuilder();
        for (String place : places) {
            try {
                return new TemporaryDirectory(Files.createTempDirectory(Path.of(place), "confab-recover-"), warnings);
            } catch (IOException e) {
                failures.append(e).append("; ");
            }
        }
        throw new RefusedException(
                "a temporary directory is needed, but none can be made in " + String.join(" or ", places) + ": "
                        + failures + "set TMPDIR to a writable directory, such as an emptyDir");
    }

    @Override
    public void close() {
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException | UncheckedIOException e) {
            warnings.accept(
                    path + " may hold a copy of the configuration and could not be deleted (" + e + "); delete it");
        }
    }
}
