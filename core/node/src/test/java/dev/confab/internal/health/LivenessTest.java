package dev.confab.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.supervision.Supervisor;
import dev.confab.internal.supervision.Vitals;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LivenessTest {

    private long now;
    private boolean hasOnlyCopy;
    private final Random random = new Random(1);
    private final Supervisor supervisor = new Supervisor("a", () -> now);
    private final Vitals part = supervisor.watch("the part");
    private final List<Liveness> pods = Stream.generate(
                    () -> new Liveness(supervisor, () -> hasOnlyCopy, random, () -> now))
            .limit(100)
            .toList();

    @Test
    void shouldSpreadTheRestartsAfterALossOverFourMinutes() {
        part.lost(new InternalError());

        assertThat(failingAt(Duration.ZERO)).isZero();
        assertThat(failingAt(Duration.ofSeconds(59))).isZero();
        assertThat(failingAt(Duration.ofMinutes(3))).isBetween(30L, 70L);
        assertThat(failingAt(Duration.ofMinutes(5))).isEqualTo(100);
    }

    @Test
    void shouldNotRestartTheOnlyCopy() {
        hasOnlyCopy = true;
        part.lost(new InternalError());

        assertThat(failingAt(Duration.ZERO) + failingAt(Duration.ofDays(1))).isZero();
    }

    @Test
    void shouldNotRestartForAStallOrAShortage() {
        part.busy();
        part.broke(new OutOfMemoryError());

        assertThat(failingAt(Duration.ZERO) + failingAt(Duration.ofDays(1))).isZero();
    }

    private long failingAt(Duration time) {
        now = time.toNanos();
        return pods.stream().filter(pod -> pod.failure().isPresent()).count();
    }
}
