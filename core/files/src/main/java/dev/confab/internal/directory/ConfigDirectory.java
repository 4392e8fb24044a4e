package dev.confab.internal.directory;

import dev.confab.access.Grant;
import dev.confab.internal.format.FileFault;
import dev.confab.internal.format.FileWriteCheck;
import dev.confab.internal.text.Escapes;
import dev.confab.schema.Rule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the files of a directory say. Immutable.
 *
 * @param values of each namespace that has a file of values
 * @param rules of each namespace that has a schema file
 * @param checks of each namespace whose file has something to check
 * @param profileFaults of the given profiles that no file names
 */
public record ConfigDirectory(
        SortedMap<String, Map<String, String>> values,
        SortedMap<String, List<Rule>> rules,
        SortedMap<String, FileWriteCheck> checks,
        List<FileFault> profileFaults) {
    /** Ten for each namespace that a cluster allows by default. */
    static final int FILES_MAX = 100_000;

    public ConfigDirectory(SortedMap<String, Map<String, String>> values, SortedMap<String, List<Rule>> rules) {
        this(values, rules, new TreeMap<>(), List.of());
    }

    /**
     * Reads the files of the namespaces at or below the path, or all for null.
     *
     * @throws UnusableFileException with a line for each file that is empty or malformed, or for the same thing as another
     */
    public static ConfigDirectory read(
            Path directory, @Nullable String path, List<String> profiles, Consumer<String> warn) {
        return new DirectoryReader(directory, path, profiles, warn).read(/* isForCluster= */ true);
    }

    /** Reads all files, and only warns of a profile that they do not name: an application has profiles for its beans too. */
    public static ConfigDirectory readForApplication(Path directory, List<String> profiles, Consumer<String> warn) {
        return new DirectoryReader(directory, null, profiles, warn).read(/* isForCluster= */ false);
    }

    /** Whether the namespace is at or below the path; true for null. */
    public static boolean isIn(@Nullable String path, String namespace) {
        return path == null
                || path.equals(Grant.EVERYTHING)
                || (namespace + "/").startsWith(path.replaceFirst("/$", "") + "/");
    }

    /** Returns the files in and below the directory, sorted. It follows links, and skips what begins with a dot, as {@code .git} does. */
    public static List<Path> files(Path directory) {
        if (directory.toString().isEmpty() || !Files.isDirectory(directory)) {
            throw new IllegalArgumentException("expected a directory, found "
                    + (Files.isRegularFile(directory) ? "the file " : "none at ") + Escapes.json(directory.toString()));
        }
        List<Path> files = new ArrayList<>();
        try {
            Files.walkFileTree(
                    directory,
                    Set.of(FileVisitOption.FOLLOW_LINKS),
                    Integer.MAX_VALUE,
                    new Collector(directory, files));
        } catch (IOException e) {
            throw new UncheckedIOException("all of " + directory + " must be readable, but is not (" + e + ")", e);
        }
        return files.stream().sorted().toList();
    }

    /** All namespaces that have a file. */
    public Set<String> namespaces() {
        return Stream.concat(values.keySet().stream(), rules.keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static final class Collector extends SimpleFileVisitor<Path> {
        private final Path root;
        private final List<Path> files;

        Collector(Path root, List<Path> files) {
            this.root = root;
            this.files = files;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            return isHidden(directory) && !directory.equals(root)
                    ? FileVisitResult.SKIP_SUBTREE
                    : FileVisitResult.CONTINUE;
        }

        /** A link that leads nowhere might stand for a whole directory, which would then be pruned. */
        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (!isHidden(file)) {
                if (!attributes.isRegularFile() || files.size() == FILES_MAX) {
                    throw new UnusableFileException(Escapes.line(
                            attributes.isRegularFile()
                                    ? root + " has more than " + FILES_MAX + " files"
                                    : file + " is no file, or a link that leads nowhere"));
                }
                files.add(file);
            }
            return FileVisitResult.CONTINUE;
        }

        private static boolean isHidden(Path path) {
            return String.valueOf(path.getFileName()).startsWith(".");
        }
    }
}
