package dev.confab.cli.agent;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.confab.internal.text.Log;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The file system as it will be after a change, below a private directory: {@code ROOT/etc/nginx/nginx.conf} has the new content, and all
 * else in {@code ROOT/etc/nginx}, {@code ROOT/etc} and {@code ROOT} is a link to the real thing. So a check finds relative includes, also
 * with {@code ..}. Used once.
 */
final class Mirror {
    static final int LINKS_PER_DIRECTORY_MAX = 50_000;

    // Windows lets few users make links, so it gets copies of the nearest small files.
    private static final int COPIES_MAX = 1_000;
    private static final long COPY_BYTES_MAX = 1 << 20;

    private final Path root;
    private final Set<Path> files = new HashSet<>();
    private final Set<Path> directories = new HashSet<>();

    private Mirror(Path root) {
        this.root = root;
    }

    static Mirror of(List<ManagedFile> group, Path root) throws IOException {
        Mirror mirror = new Mirror(root);
        for (ManagedFile file : group) {
            mirror.add(file);
        }
        if (FileAccess.isPosix(root)) {
            mirror.addDirectoriesWithLinks();
            for (Path directory : mirror.directories) {
                mirror.linkEntries(directory);
            }
        } else {
            for (Path file : mirror.files) {
                mirror.copyEntries(parentOf(file));
            }
        }
        return mirror;
    }

    /** Returns the place of a path that has no links. A drive of Windows becomes a directory. */
    Path placeOf(Path real) {
        Path drive = Objects.requireNonNull(real.getRoot());
        return root.resolve(drive.toString().replaceAll("\\W", "")).resolve(drive.relativize(real));
    }

    private void add(ManagedFile file) throws IOException {
        Path real = file.target().path();
        addDirectory(parentOf(real));
        addDirectory(parentOf(file.path()).toRealPath());
        FileAccess.ofMode("600").applyTo(Files.write(placeOf(real), file.content()));
        files.add(real);
    }

    private void addDirectory(Path real) throws IOException {
        Files.createDirectories(placeOf(real));
        Stream.iterate(real, Objects::nonNull, Path::getParent).forEach(directories::add);
    }

    /** Such as {@code sites-enabled} beside {@code nginx.conf}: as a link, it would lead to the live files. */
    private void addDirectoriesWithLinks() throws IOException {
        for (Path parent : files.stream().map(Mirror::parentOf).distinct().toList()) {
            for (Path neighbour : entriesOf(parent)) {
                if (Files.isDirectory(neighbour, NOFOLLOW_LINKS)
                        && entriesOf(neighbour).stream().map(Mirror::resolved).anyMatch(files::contains)) {
                    addDirectory(neighbour);
                }
            }
        }
    }

    private static Path resolved(Path entry) {
        try {
            return Files.isSymbolicLink(entry) ? entry.toRealPath() : entry;
        } catch (IOException e) {
            return entry; // a broken link
        }
    }

    private void linkEntries(Path directory) throws IOException {
        List<Path> entries = entriesOf(directory);
        if (entries.size() > LINKS_PER_DIRECTORY_MAX) {
            Log.of(Agent.class)
                    .warn(
                            "{} has over {} entries, so checks find them only by absolute paths",
                            directory,
                            LINKS_PER_DIRECTORY_MAX);
            return;
        }
        for (Path entry : entries) {
            if (!Files.exists(placeOf(entry), NOFOLLOW_LINKS)) {
                Files.createSymbolicLink(placeOf(entry), destinationOf(entry));
            }
        }
    }

    /** A link to a changed file must lead to the new content. */
    private Path destinationOf(Path entry) {
        Path real = resolved(entry);
        return files.contains(real) || directories.contains(real) ? placeOf(real) : entry;
    }

    private void copyEntries(Path directory) throws IOException {
        Deque<Path> waiting = new ArrayDeque<>(entriesOf(directory));
        for (int count = 0; count < COPIES_MAX && !waiting.isEmpty(); count++) {
            Path entry = waiting.remove();
            try {
                if (Files.isDirectory(entry) && !entry.equals(root)) {
                    Files.createDirectories(placeOf(entry));
                    waiting.addAll(entriesOf(entry));
                } else if (Files.size(entry) <= COPY_BYTES_MAX && !Files.exists(placeOf(entry))) {
                    Files.write(placeOf(entry), Files.readAllBytes(entry));
                }
            } catch (IOException e) { // such as a log that its program has locked
                Log.of(Agent.class).debug("a check does not get {}: {}", entry, e.toString());
            }
        }
    }

    /** Empty if it is gone, or if this user may only pass through the directory. */
    private static List<Path> entriesOf(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.limit(LINKS_PER_DIRECTORY_MAX + 1).toList();
        } catch (FileSystemException e) {
            return List.of();
        }
    }

    private static Path parentOf(Path file) {
        return Objects.requireNonNull(file.getParent());
    }
}
