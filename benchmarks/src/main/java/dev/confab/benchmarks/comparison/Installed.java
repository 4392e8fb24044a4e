package dev.confab.benchmarks.comparison;

import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the jars that the build has left in the project, and the programs on the PATH. */
public final class Installed {

    private static final Pattern OWN_JAR = Pattern.compile("(?:confab|peer)-[a-z-]+-(\\d+\\.\\d+\\.\\d+).*");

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

    /** Sorted by name. Of this project's jars it returns only the newest release: a build without {@code clean} leaves the earlier ones. */
    public static List<Path> jars(Path folder) {
        File[] jars = folder.toAbsolutePath().toFile().listFiles((directory, name) -> name.endsWith(".jar"));
        if (jars == null || jars.length == 0) {
            throw new IllegalArgumentException("expected a folder with jars, found none in " + folder);
        }
        Optional<Version> newest =
                Stream.of(jars).flatMap(jar -> release(jar).stream()).max(Comparator.naturalOrder());
        return Stream.of(jars)
                .filter(jar -> release(jar).isEmpty() || release(jar).equals(newest))
                .map(File::toPath)
                .sorted()
                .toList();
    }

    /** Empty for a jar of another product. */
    private static Optional<Version> release(File jar) {
        Matcher name = OWN_JAR.matcher(jar.getName());
        return name.matches() ? Optional.of(Version.parse(name.group(1))) : Optional.empty();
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
