package dev.confab.internal.raft.engine;

import static dev.confab.internal.raft.engine.CompactionWatch.GROWTHS_MAX;
import static dev.confab.internal.raft.engine.CompactionWatch.PERIOD_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class CompactionWatchTest {

    private final CompactionWatch watch = new CompactionWatch();

    @Test
    void shouldNoticeALogThatOnlyGrows() {
        for (int period = 0; period <= GROWTHS_MAX; period++) {
            assertThat(watch.isStuck(1, 1 + period, period * PERIOD_NANOS)).isFalse();
        }

        assertThat(watch.isStuck(1, 100, 100 * PERIOD_NANOS)).isTrue();
    }

    @Test
    void shouldAcceptABurstAndTheQuietTimeAfterIt() {
        for (int segment = 1; segment <= 100; segment++) {
            assertThat(watch.isStuck(1, segment, segment * PERIOD_NANOS / 100)).isFalse();
        }
        for (int period = 2; period < 100; period++) {
            assertThat(watch.isStuck(1, 100, period * PERIOD_NANOS)).isFalse();
        }
    }

    @Test
    void shouldAcceptALogThatIsCompactedNowAndThen() {
        for (int period = 0; period < 100; period++) {
            assertThat(watch.isStuck(1 + period / 3, 1 + period, period * PERIOD_NANOS))
                    .isFalse();
        }
    }
}
