package dev.confab.cli.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.confab.cli.TemporaryDirectory;
import dev.confab.internal.text.Log;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the private directories in which an agent checks new content, away from the directories that programs read. Immutable. */
final class CheckDirectories {
    private static final Log log = Log.of(Agent.class);

    private final List<Path> places;
    private final List<Path> files;

    /**
     * @param chosen the value of {@code --check-directory}; null for the usual places
     * @throws IllegalArgumentException if it is in or below the directory of one of these files
     */
    CheckDirectories(@Nullable String chosen, @Nullable String tmpdirVariable, List<Path> files) {
        Stream<@Nullable String> names = chosen != null
                ? Stream.of(chosen)
                : Stream.of(tmpdirVariable, System.getProperty("java.io.tmpdir"), "/dev/shm", "/var/tmp");
        this.files = files;
        this.places = names.filter(Objects::nonNull)
                .filter(name -> !name.isBlank())
                .map(name -> real(Path.of(name.strip())))
                .distinct()
                .sorted(Comparator.comparing(this::isInSightOfPrograms))
                .toList();
        if (chosen != null && places.stream().allMatch(this::isInSightOfPrograms)) {
            throw new IllegalArgumentException(
                    "--check-directory must not be in or below the directory of a file, since"
                            + " a program could read it there; was " + chosen);
        }
    }

    /** No program reads all that is below the root. */
    private boolean isInSightOfPrograms(Path place) {
        return files.stream()
                .flatMap(file ->
                        Stream.of(real(file.resolveSibling("")), real(file).resolveSibling("")))
                .anyMatch(directory -> directory.getNameCount() > 0 && place.startsWith(directory));
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            return path.toAbsolutePath().normalize();
        }
    }

    /**
     * Returns a new directory for the checks of that file's group.
     *
     * @throws RejectedException if no place is writable
     */
    TemporaryDirectory create(Path file) {
        TemporaryDirectory made = tryCreate(file)
                .orElseThrow(() -> RejectedException.ofMachine(
                        "the check needs a private directory, but none can be made in " + places
                                + "; give --check-directory one that exists and is writable, such as an emptyDir"));
        if (isInSightOfPrograms(made.path())) {
            log.warn(
                    "checking {} in {}, which is below a file's directory; if a program reads that far, give --check-directory",
                    file,
                    made.path().getParent());
        }
        return made;
    }

    /** Empty if no place is writable. */
    Optional<TemporaryDirectory> tryCreate(Path file) {
        for (Path place : places) {
            try {
                return Optional.of(temporary(Files.createTempDirectory(place, prefix(file))));
            } catch (IOException e) {
                log.debug("cannot check in {}: {}", place, e.toString());
            }
        }
        return Optional.empty();
    }

    /** Deletes those that a killed agent has left for these files. They may hold secrets. */
    void deleteLeftovers() {
        for (Path place : places) {
            for (Path file : files) {
                try (DirectoryStream<Path> found = Files.newDirectoryStream(place, prefix(file) + "*")) {
                    for (Path leftover : found) {
                        deleteIfOwn(leftover, place);
                    }
                } catch (IOException e) {
                    log.debug("cannot clear {}: {}", place, e.toString());
                }
            }
        }
    }

    /** Another user could swap a part of theirs for a link meanwhile. A new directory shows who this user is, also one without a name. */
    private static void deleteIfOwn(Path leftover, Path place) throws IOException {
        try (TemporaryDirectory own = temporary(Files.createTempDirectory(place, "confab-"))) {
            if (Files.getOwner(leftover, NOFOLLOW_LINKS).equals(Files.getOwner(own.path()))) {
                temporary(leftover).close();
            }
        }
    }

    private static TemporaryDirectory temporary(Path directory) {
        return new TemporaryDirectory(directory, warning -> log.warn("{}", warning));
    }

    private static String prefix(Path file) {
        return "confab-check-"
                + UUID.nameUUIDFromBytes(file.toString().getBytes(UTF_8))
                        .toString()
                        .substring(0, 8) + "-";
    }
}
