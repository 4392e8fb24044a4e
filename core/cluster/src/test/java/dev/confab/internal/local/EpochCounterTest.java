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

    @Test
    void shouldRefuseIfNoCounterIsLeft() {
        assertThat(EpochCounter.above(EpochCounter.MAX - 1, Instant.EPOCH).value())
                .isLessThan(1L << 32);
        assertThatThrownBy(() -> EpochCounter.above(EpochCounter.MAX, Instant.EPOCH))
                .isInstanceOf(IllegalStateException.class);
    }
}
