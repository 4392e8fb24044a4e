package dev.confab.internal.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EpochCounterTest {

    @ParameterizedTest
    @CsvSource({
        "1, 2026-01-02T00:00:00Z, 86400, false",
        "86400, 2026-01-02T00:00:00Z, 86401, false",
        "90000, 2026-01-02T00:00:00Z, 90001, true",
        "7, 1970-01-01T00:00:00Z, 8, true",
        "7, 2200-01-01T00:00:00Z, 8, true"
    })
    void shouldRiseAndFitAPositionWhateverTheClockSays(long highest, Instant now, long value, boolean isAhead) {
        EpochCounter counter = EpochCounter.above(highest, now);

        assertThat(counter.value()).isEqualTo(value);
        assertThat(counter.isAheadOfClock()).isEqualTo(isAhead);
    }

    /** Otherwise two restores of one copy within a second would begin epochs with the same counter. */
    @Test
    void shouldWaitUntilTheClockGivesAHigherCounter() {
        EpochCounter first = EpochCounter.above(0, Instant.now());

        first.awaitPassed();

        assertThat(EpochCounter.above(0, Instant.now()).value()).isGreaterThan(first.value());
    }

    @Test
    void shouldKeepAnInterruptThatEndsTheWait() {
        EpochCounter counter = EpochCounter.above(EpochCounter.clockAt(Instant.now()), Instant.now());
        Thread.currentThread().interrupt();

        counter.awaitPassed();

        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void shouldAdviseTheNextRestoreOnlyIfTheCounterIsAheadOfTheClock() {
        Instant now = Instant.parse("2026-01-02T00:00:00Z");

        assertThat(EpochCounter.above(90_000, now).describe()).endsWith("--above 90001");
        assertThat(EpochCounter.above(1, now).describe()).isEmpty();
    }

    @Test
    void shouldRefuseIfNoCounterIsLeft() {
        assertThat(EpochCounter.above(EpochCounter.MAX - 1, Instant.EPOCH).value())
                .isLessThan(1L << 32);
        assertThatThrownBy(() -> EpochCounter.above(EpochCounter.MAX, Instant.EPOCH))
                .isInstanceOf(IllegalStateException.class);
    }
}
