package dev.confab.released;

import static dev.confab.released.ReleasedAccess.start;
import static dev.confab.released.ReleasedDrop.ORDERS;
import static dev.confab.released.ReleasedDrop.WEB;
import static dev.confab.released.ReleasedLists.node;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.confab.Confab;
import dev.confab.ConfabOptions;
import dev.confab.history.HistoryRange;
import dev.confab.history.PastCommit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** This build's history shows a schedule that a release dropped. */
@ParameterizedClass
@ValueSource(strings = {"0.10.0", "1.0.0", "1.1.0"})
@Tag("slow")
final class ReleasedDropTest {

    @Parameter
    private String release = "";

    @TempDir
    private Path home;

    @BeforeEach
    void unpack() throws IOException {
        ReleasedFiles.unpack(new ReleasedFiles(release).open("drop.zip"), home);
    }

    @Test
    void shouldShowTheDropInADataDirectory() {
        assertDropIsShown(node(home.resolve("data")));
    }

    @Test
    void shouldShowTheDropInARestoredBackup() {
        ConfabOptions.Builder options = node(home.resolve("restored"));

        Confab.restore(options.build(), home.resolve("backup"));

        assertDropIsShown(options);
    }

    private static void assertDropIsShown(ConfabOptions.Builder options) {
        try (Confab voter = start(options)) {
            voter.sync().join();

            assertThat(voter.pending()).isEmpty();
            assertThat(voter.map(ORDERS).get("size")).contains("1");
            assertThat(voter.map(ORDERS).history(HistoryRange.last(1)).commits())
                    .extracting(PastCommit::author, PastCommit::droppedKeys, PastCommit::brokenRules)
                    .containsExactly(tuple("ann", List.of("size"), List.of("size")));
            assertThat(voter.map(WEB).history(HistoryRange.last(1)).commits())
                    .extracting(PastCommit::droppedKeys, PastCommit::brokenRules)
                    .containsExactly(tuple(List.of("banner"), List.of()));
        }
    }
}
