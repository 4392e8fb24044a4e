package dev.confab.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which problem with its cluster a node reports, in virtual time. */
final class ClusterProblemTest {

    private Optional<String> staleView = Optional.empty();
    private Optional<String> silentSeeds = Optional.empty();
    private Optional<String> notReadyReason = Optional.empty();
    private long now = -5;
    private final ClusterProblem problem =
            new ClusterProblem(() -> staleView, () -> silentSeeds, () -> notReadyReason, () -> now);

    @Test
    void shouldReportAStartThatTakesTooLongUntilTheNodeIsReady() {
        notReadyReason = Optional.of("a leader");
        now += ClusterProblem.START_GRACE_PERIOD.toNanos() - 1;
        assertThat(problem.text()).isEmpty();

        now++;
        assertThat(problem.text()).contains("this node is not ready, it waits for: a leader");

        notReadyReason = Optional.empty();
        assertThat(problem.text()).isEmpty();
    }

    @Test
    void shouldNotHideAStaleViewBehindSilentSeeds() {
        silentSeeds = Optional.of("seed x is silent");
        assertThat(problem.text()).contains("seed x is silent");

        staleView = Optional.of("the view is stale");
        assertThat(problem.text()).contains("the view is stale; seed x is silent");
    }
}
