package dev.confab.packaged;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The plain value proves for each place that the search would find a secret there. */
@Tag("system")
class PlaintextSearchTest {

    private static final List<String> PLACES = List.of(
            "messages",
            "node-0/ledger",
            "node-1/ledger",
            "node-1/history",
            "node-1/replica.snapshot",
            "node-3/history",
            "node-3/replica.snapshot",
            "backups",
            "bundles",
            "pages",
            "export",
            "audit",
            "violations",
            "texts",
            "log");

    @TempDir
    private Path folder;

    @Test
    void shouldFindAPlainValueEverywhereAndASealedOneOnlyWhereItWasRead() throws Exception {
        ChildJvm.Ended ended = ChildJvm.sameJdk()
                .startingQuickly()
                .with(Path.of(System.getProperty("java.class.path")))
                .within(Duration.ofMinutes(3))
                .run(SecretsProgram.class.getName(), folder.toString());
        Files.writeString(folder.resolve("log"), ended.out() + ended.err());

        assertThat(ended.exitCode()).as(ended.err()).isZero();
        for (String place : PLACES) {
            assertThat(find(SecretsProgram.PLAIN, place)).as(place).isNotEmpty();
        }
        assertThat(find(SecretsProgram.SECRET, "")).singleElement().asString().startsWith("read");
    }

    /** Returns each file that has the text, and what precedes it there. */
    private List<String> find(String text, String place) throws IOException {
        String start = text.substring(0, text.length() - 1); // Kryo marks the last byte of a string
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder.resolve(place))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String content = Files.readString(file, ISO_8859_1);
                int at = content.indexOf(start);
                if (at >= 0) {
                    found.add(folder.relativize(file) + ": " + content.substring(Math.max(0, at - 200), at));
                }
            }
        }
        return found;
    }
}
