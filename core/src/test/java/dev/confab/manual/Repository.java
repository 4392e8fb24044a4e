package dev.confab.manual;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of this repository, without those of builds, Git and IDEs. */
final class Repository {

    static final Path ROOT = Path.of("..");

    private static final Set<String> SKIPPED =
            Set.of("target", "node_modules", "dependency-reduced-pom.xml", ".git", ".releases", ".idea");

    private Repository() {}

    static Stream<Path> files() {
        return filesAt(ROOT);
    }

    /** The path from the root, with slashes. */
    static String name(Path file) {
        return ROOT.relativize(file).toString().replace(File.separatorChar, '/');
    }

    /** Without indentation, which differs between a page and a source, and with the line ends of this repository. */
    static String text(Path file) {
        try {
            // Unlike readString, this accepts test resources in other encodings.
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            return text.lines().map(String::strip).collect(Collectors.joining("\n", "", "\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<Path> filesAt(Path path) {
        return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
                ? children(path).stream().flatMap(Repository::filesAt)
                : Stream.of(path);
    }

    private static List<Path> children(Path directory) {
        try (Stream<Path> children = Files.list(directory)) {
            return children.filter(child -> !SKIPPED.contains(String.valueOf(child.getFileName())))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
