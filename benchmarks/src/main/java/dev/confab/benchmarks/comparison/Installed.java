package dev.confab.benchmarks.comparison;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the jars that the build has left in the project, and the programs on the PATH. */
public final class Installed {

    private Installed() {}

    /** Found from this class, which is in {@code benchmarks/target}, as a jar or a directory. */
    public static Path inProject(String path) {
        try {
            return Path.of(Installed.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .resolveSibling("../../" + path)
                    .normalize();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    public static List<Path> jars(Path folder) {
        File[] jars = folder.toAbsolutePath().toFile().listFiles((directory, name) -> name.endsWith(".jar"));
        if (jars == null || jars.length == 0) {
            throw new IllegalArgumentException("expected a folder with jars, found none in " + folder);
        }
        return Stream.of(jars).map(File::toPath).sorted().toList();
    }

    /** The first line that the command prints; empty if there is no such program. */
    public static Optional<String> version(String... command) {
        try {
            byte[] output = new ProcessBuilder(command).start().getInputStream().readAllBytes();
            return new String(output, StandardCharsets.UTF_8).lines().findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
