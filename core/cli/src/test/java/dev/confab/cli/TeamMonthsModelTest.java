package dev.confab.cli;

import dev.confab.fixtures.SeededTest;
import dev.confab.history.HistoryOptions;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * A {@link ModelTeam} edits, reverts and merges its files, and has incidents between. The {@link TeamOracle} checks after each move that no file
 * has undone a rollback, {@code flag off} or a temporary value, and that all else was applied. Even seeds have a short history.
 */
@Tag("slow")
final class TeamMonthsModelTest {

    private static final int DAYS = 60;
    private static final int FEW_COMMITS = 8;

    private static ShopCluster.Nodes longHistory;
    private static ShopCluster.Nodes shortHistory;

    @BeforeAll
    static void start() {
        longHistory = ShopCluster.Nodes.start(1);
        shortHistory = ShopCluster.Nodes.start(1, HistoryOptions.DEFAULT.commits(FEW_COMMITS));
    }

    @AfterAll
    static void stop() throws IOException {
        try {
            longHistory.close();
        } finally {
            shortHistory.close();
        }
    }

    @SeededTest(4)
    void shouldUndoNoStepUnaskedAndApplyAllElse(long seed, @TempDir Path home) {
        new ModelTeam(seed, seed % 2 == 0 ? shortHistory : longHistory, home).work(DAYS);
    }
}
