package dev.confab.client;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The jars from which the tests make class paths. */
final class Jars {

    static final String VERSION = System.getProperty("confab.version");
    static final Path CLIENT = Path.of(System.getProperty("confab.jar"));
    static final Path CORE = Path.of("../target/confab-core-" + VERSION + ".jar");
    static final Path GOSSIP = Path.of("../../gossip/target/confab-gossip-" + VERSION + ".jar");

    private Jars() {}

    /** confab-client and its runtime dependencies. */
    static List<Path> ofClient() throws IOException {
        try (Stream<Path> beside = Files.list(CLIENT.resolveSibling("beside"))) {
            return Stream.concat(Stream.of(CLIENT), beside).toList();
        }
    }

    /** Those of this test's class path whose names begin with that pattern. */
    static List<Path> named(String pattern) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(jar -> String.valueOf(jar.getFileName()).matches("(" + pattern + ").*\\.jar"))
                .toList();
    }
}
