package dev.confab.upgrade;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.confab.Confab;
import dev.confab.gossip.Discovery;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The classes of Confab that a node runs with. Immutable.
 *
 * @param classPath also has the tests of this build and what Confab needs
 */
record Release(String name, String classPath) {

    /** By which the folders of released jars are named. */
    private static final Map<String, String> COMMITS = Map.of("0.1.0", "0030dca", "0.2.0", "aeda920");

    /** What this test runs with. */
    static Release thisBuild() {
        return new Release("new", System.getProperty("java.class.path"));
    }

    /** The jars of that released version; skips the test if they are missing. */
    static Release released(String version) {
        Path jars = Path.of(System.getProperty("confab.shared", "../shared"), "compat", COMMITS.get(version));
        if (!Files.isDirectory(jars)) {
            System.err.println("SKIPPED, no released jars at " + jars + "; set -Dconfab.shared");
        }
        assumeTrue(Files.isDirectory(jars), "no released jars at " + jars + "; set -Dconfab.shared");
        List<String> path = new ArrayList<>(list(jars));
        Set<String> thisBuild = Set.of(place(Confab.class), place(Discovery.class));
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry ->
                        !thisBuild.contains(Path.of(entry).toAbsolutePath().toString()))
                .forEach(path::add);
        return new Release("old", String.join(File.pathSeparator, path));
    }

    private static List<String> list(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.toAbsolutePath().toString())
                    .filter(file -> file.endsWith(".jar"))
                    .collect(Collectors.toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String place(Class<?> type) {
        try {
            return Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString();
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
