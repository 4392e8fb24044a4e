package dev.confab.nativetest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The native Spring application with a node in memory. */
final class InitialValuesIT {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"client", "core"})
    void shouldReadTheDirectoryThatItsOwnPropertiesName(String artifact) throws IOException {
        try (Cluster files = new Cluster(directory)) {
            RunningShop shop = RunningShop.launch(Build.NATIVE.shop(artifact), List.of("in-memory=true"), files);

            shop.awaitAnswer();

            assertThat(shop.values()).contains("from the class path");
        }
    }

    @Test
    void shouldSayHowToIncludeAnotherDirectory() throws IOException {
        try (Cluster files = new Cluster(directory)) {
            List<String> options = List.of("in-memory=true", "initial-values=classpath:others");

            Program shop = RunningShop.launch(Build.NATIVE.shop("client"), options, files)
                    .program();

            await().until(() -> !shop.isAlive());
            assertThat(shop.log()).contains("add {\"glob\": \"others\"} to \"resources\"", "/**");
        }
    }
}
