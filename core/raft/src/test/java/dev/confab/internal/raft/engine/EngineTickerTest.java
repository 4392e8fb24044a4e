package dev.confab.internal.raft.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EngineTickerTest {

    private static final long MILLI = 1_000_000L;

    private long nowMillis;
    private long wakeMillis;
    private final List<Long> ticksMillis = new ArrayList<>();
    private final EngineTicker ticker =
            new EngineTicker(() -> ticksMillis.add(nowMillis), Duration.ofMillis(100), () -> nowMillis * MILLI);

    @ParameterizedTest
    @ValueSource(ints = {0, 10, 21, 50, 79, 99})
    void shouldFallInStepWithHeartbeats(int phaseMillis) {
        runASecond(millis -> millis % 100 == phaseMillis);
        ticksMillis.clear();

        runASecond(millis -> millis % 100 == phaseMillis);

        assertThat(ticksMillis).hasSize(10).allMatch(millis -> millis % 100 == phaseMillis);
    }

    @Test
    void shouldTickWithoutHeartbeats() {
        runASecond(millis -> false);

        assertThat(ticksMillis).startsWith(120L, 240L, 360L);
    }

    @Test
    void shouldNotTickForEachMessageOfABusyEngine() {
        runASecond(millis -> true);

        assertThat(ticksMillis).startsWith(80L, 160L, 240L);
    }

    private void runASecond(LongPredicate hasMessageAt) {
        for (long end = nowMillis + 1_000; nowMillis < end; nowMillis++) {
            if (hasMessageAt.test(nowMillis) || nowMillis >= wakeMillis) {
                wakeMillis = nowMillis + ticker.afterTurn(false) / MILLI;
            }
        }
    }
}
