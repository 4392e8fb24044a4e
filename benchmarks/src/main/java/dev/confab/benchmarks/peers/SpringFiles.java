package dev.confab.benchmarks.peers;

import dev.confab.benchmarks.comparison.Installed;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** The application of {@code examples/spring}, extracted into that directory as in an image. Immutable. */
public record SpringFiles(Path home) {

    public static final String MAIN = "dev.confab.examples.spring.CheckoutApplication";

    /** With these it takes any port, and prints {@code = ready} when it accepts traffic. */
    public static final List<String> ARGUMENTS = List.of(
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--logging.level.org.springframework.boot.availability=debug",
            "--logging.pattern.console=%replace(%m){'.*ACCEPTING_TRAFFIC.*','= ready'}%n");

    /** It is left out, because it cannot start without Confab. */
    private static final String NEEDS_CONFAB = "OperatorController.class";

    /** Extracts the jar, unless that directory exists. */
    public static SpringFiles extract(Path jar, Path home) throws IOException {
        if (!Files.exists(home)) {
            try (FileSystem packed = FileSystems.newFileSystem(jar);
                    Stream<Path> files = Files.walk(packed.getPath("BOOT-INF"))) {
                for (Path file :
                        files.filter(each -> !each.endsWith(NEEDS_CONFAB)).toList()) {
                    Files.copy(
                            file,
                            home.resolve(
                                    packed.getPath("BOOT-INF").relativize(file).toString()));
                }
            }
            // An archive takes classes only from jars.
            ToolProvider.findFirst("jar")
                    .orElseThrow()
                    .run(System.out, System.err, "cf", home + "/application.jar", "-C", home + "/classes", ".");
        }
        return new SpringFiles(home);
    }

    public List<Path> all() {
        return Stream.concat(Stream.of(home.resolve("application.jar")), Installed.jars(home.resolve("lib")).stream())
                .toList();
    }

    /** Without Confab's own jars, but with their dependencies. */
    public List<Path> withoutConfab() {
        return all().stream().filter(jar -> !Peers.isConfab(jar)).toList();
    }
}
