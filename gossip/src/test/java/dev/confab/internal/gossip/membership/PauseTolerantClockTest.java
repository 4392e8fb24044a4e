package dev.confab.internal.gossip.membership;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PauseTolerantClockTest {

    private static final long MILLI = 1_000_000L;
    private static final long FAR = 60_000 * MILLI;

    private final PauseTolerantClock clock = new PauseTolerantClock();

    @BeforeEach
    void start() {
        clock.at(0, true);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldCountAPlannedRestInFullThoughItEndsALittleLate(boolean isResting) {
        long end = clock.planSleep(FAR, 0, isResting) + 100 * MILLI;

        assertThat(clock.at(end, isResting)).isEqualTo(end);
        assertThat(clock.takePause()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"499, false", "500, true"})
    void shouldNoticeAPauseByHowLateASleepEnds(long lateMillis, boolean isPause) {
        clock.at(clock.planSleep(FAR, 0, true) + lateMillis * MILLI, true);

        assertThat(clock.takePause()).isEqualTo(isPause);
    }

    /** A message that waited may be read before the overdue tick. */
    @Test
    void shouldNotSleepAgainBeforeAPauseIsTaken() {
        clock.at(3_000 * MILLI, false);
        assertThat(clock.planSleep(FAR, 3_000 * MILLI, true)).isZero();

        clock.takePause();
        assertThat(clock.planSleep(FAR, 3_000 * MILLI, true)).isPositive();
    }
}
