package dev.confab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.Confab;
import dev.confab.model.ImportMode;
import dev.confab.source.FileSource;
import dev.confab.source.FileSourceOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FilesExamplesTest {

    private static FileSource publish(Confab confab, Path directory) {
        FileSource source = confab.publishFrom(
                FileSourceOptions.directory(directory, "prod/acme", ImportMode.REPLACE) // such as /etc/shop
                        .gitRevision(() -> Optional.ofNullable(System.getenv("GIT_REVISION")))
                        .onProblem(problem -> System.err.println(problem.message()))
                        .build());
        return source;
    }

    @Test
    void shouldPublish(@TempDir Path home) throws IOException {
        Files.writeString(home.resolve("orders.yaml"), "checkout:\n  timeout: 300ms\n");
        try (Confab confab = Confab.startInMemory()) {
            publish(confab, home).publishNow().join();

            assertThat(confab.map("prod/acme/orders").get("checkout.timeout")).contains("300ms");
        }
    }
}
