package dev.confab.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** When a stale view becomes a problem, in virtual time. */
final class StaleViewProblemTest {

    private static final long GRACE_PERIOD = StaleViewProblem.GRACE_PERIOD.toNanos();

    private boolean isStale;
    private long now = -5;
    private final StaleViewProblem problem = new StaleViewProblem(false, () -> isStale, () -> now);

    @Test
    void shouldReportAViewThatStaysStaleUntilItIsLive() {
        stay(true, GRACE_PERIOD - 1);
        assertThat(problem.text()).isEmpty();

        now++;
        assertThat(problem.text()).get().asString().contains("majority of the voters");

        isStale = false;
        assertThat(problem.text()).isEmpty();
    }

    @Test
    void shouldAdviseARecoveryOnlyAmongPods() {
        StaleViewProblem ofPod = new StaleViewProblem(true, () -> true, () -> now);
        ofPod.onTick();

        stay(true, GRACE_PERIOD);

        assertThat(ofPod.text()).get().asString().contains("run confab recover");
        assertThat(problem.text()).get().asString().doesNotContain("confab recover");
    }

    @Test
    void shouldNotAddUpSeparateOutages() {
        stay(true, GRACE_PERIOD - 1);
        stay(false, 1);
        stay(true, GRACE_PERIOD - 1);

        assertThat(problem.text()).isEmpty();
    }

    @Test
    void shouldNotCountAPauseOfTheProcess() {
        stay(false, 10 * GRACE_PERIOD);

        isStale = true;

        assertThat(problem.text()).isEmpty();
    }

    private void stay(boolean stale, long nanos) {
        isStale = stale;
        problem.onTick();
        now += nanos;
    }
}
