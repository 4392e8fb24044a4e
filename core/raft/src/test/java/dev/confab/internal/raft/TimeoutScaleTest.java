package dev.confab.internal.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of a timeout of two seconds. */
final class TimeoutScaleTest {

    @ParameterizedTest
    @CsvSource({"PT0.2S, PT2S", "PT0.5S, PT2S", "PT0.75S, PT3S", "PT30S, PT2M", "PT9223372036854775807S, PT2M"})
    void shouldGrowWithTheElectionTimeoutWithinBounds(Duration electionTimeout, Duration expected) {
        assertThat(TimeoutScale.of(electionTimeout).apply(Duration.ofSeconds(2)))
                .isEqualTo(expected);
    }
}
