package dev.confab.benchmarks.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InstalledTest {

    @TempDir
    private Path folder;

    @Test
    void shouldLeaveOutTheJarsOfEarlierReleases() throws IOException {
        List<String> found = find(
                "confab-cli-0.9.0-cli.jar",
                "confab-cli-0.10.0-cli.jar",
                "confab-cli-0.11.0-cli.jar",
                "confab-core-0.9.0.jar",
                "confab-core-0.11.0.jar",
                "peer-member-0.9.0.jar",
                "kryo5-5.6.2.jar");

        assertThat(found).containsExactly("confab-cli-0.11.0-cli.jar", "confab-core-0.11.0.jar", "kryo5-5.6.2.jar");
    }

    @Test
    void shouldKeepAllJarsOfOtherProducts() throws IOException {
        assertThat(find("zookeeper-3.9.6.jar", "curator-client-5.9.0.jar"))
                .containsExactly("curator-client-5.9.0.jar", "zookeeper-3.9.6.jar");
    }

    private List<String> find(String... present) throws IOException {
        for (String name : present) {
            Files.createFile(folder.resolve(name));
        }
        return Installed.jars(folder).stream()
                .map(jar -> String.valueOf(jar.getFileName()))
                .toList();
    }
}
