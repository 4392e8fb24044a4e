package dev.confab.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.fixtures.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with confab-client alone, and beside confab-core. */
final class OtherJarsIT {

    @TempDir
    private Path home;

    @Test
    void shouldRunOnlyANodeInMemoryAndNameConfabCoreForTheRest() throws IOException {
        assertThat(runNodes(Jars.ofClient(), Jars.named("slf4j-simple")))
                .contains("memory: works", "failed request: its reason")
                .doesNotContain("NoClassDefFoundError")
                .containsPattern("voter: .* needs dev.confab:confab-core")
                .containsPattern("page: .* needs dev.confab:confab-core")
                .containsPattern("api: .* needs dev.confab:confab-core")
                .containsPattern("restore: .* needs dev.confab:confab-core");
    }

    @Test
    void shouldRunNodesBesideConfabCoreInEitherOrder() throws IOException {
        List<Path> core = Stream.concat(Stream.of(Jars.CORE, Jars.GOSSIP), Jars.named("netty-").stream())
                .toList();

        assertThat(List.of(runNodes(Jars.ofClient(), core), runNodes(core, Jars.ofClient())))
                .allSatisfy(output ->
                        assertThat(output).contains("memory: works", "voter: works", "page: works", "api: works"));
    }

    @Test
    void shouldRefuseAnotherVersionOfConfabCore() throws IOException {
        Path other = home.resolve("other");
        Path metadata = Files.createDirectories(other.resolve("META-INF/maven/dev.confab/confab-core"));
        Files.writeString(metadata.resolve("pom.properties"), "version=0.9.0");

        assertThat(runNodes(Jars.ofClient(), List.of(other)))
                .contains("memory: the class path has confab-client " + Jars.VERSION + " and confab-core 0.9.0");
    }

    private String runNodes(List<Path> first, List<Path> second) throws IOException {
        Path directory = Files.createTempDirectory(home, "run");
        Files.writeString(directory.resolve("token"), "t".repeat(32));
        List<Path> jars = Stream.concat(first.stream(), second.stream()).toList();
        try (Program nodes = new Program(jars, Nodes.class, directory, FreePorts.address())) {
            return nodes.end();
        }
    }
}
