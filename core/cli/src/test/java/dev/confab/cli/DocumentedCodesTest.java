package dev.confab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.findings.Code;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class DocumentedCodesTest {

    @Test
    void shouldListEachCodeOfAFinding() throws IOException {
        Stream<String> listed = Files.readAllLines(Path.of("../../docs/reference/checks.md")).stream()
                .filter(line -> line.startsWith("| `"))
                .map(line -> line.split("`", -1)[1]);

        assertThat(listed)
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Code.values()).map(Code::text).toList());
    }
}
