package dev.confab.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The guards under faults, and the machine that looks at them under proof; the whole table is {@link CatchTableTest}. */
@Tag("alone")
final class CatchTest {

    private static final long SEED = 1;
    private static final int ROUNDS_MAX = 30;

    @TempDir
    private Path home;

    /** Proves that behind the guards nothing is violated while everything goes wrong. */
    @Test
    void shouldFindNothingBehindTheGuards() {
        FaultRounds.Result result = new FaultRounds(home, FaultMix.GENERAL, SEED, Set.of()).run(2);

        assertThat(result.violations()).as("struck by %s", result.last()).isEmpty();
    }

    /** Proves that the same holds while the voters change, and a disk or the record of who votes is lost now and then. */
    @Test
    void shouldFindNothingBehindTheGuardsWhileTheVotersChange() {
        FaultRounds.Result result = new FaultRounds(home, FaultMix.CHANGES, SEED, Set.of()).run(2);

        assertThat(result.violations()).as("struck by %s", result.last()).isEmpty();
    }

    /** Proves that the tests before would have seen it. Here are the guards whose fault is seen without waiting for a bound. */
    @ParameterizedTest
    @EnumSource(names = {"CONFIGURATIONS", "MEMBERSHIP", "STICKINESS", "UNASKED_CHANGES", "UNTOLD_VOTERS"})
    void shouldCatchTheFaultBehindAWallThatIsLeftOut(CatchRow row) {
        assertThat(row.without(home, SEED, ROUNDS_MAX).violations()).isNotEmpty();
    }
}
