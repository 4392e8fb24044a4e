package dev.confab.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.gossip.Steppable;
import dev.confab.runtime.Connection;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class ConnectionMonitorTest {

    private static final long SECOND = 1_000_000_000L;

    private long now = -SECOND;
    private final ConnectionMonitor watch = new ConnectionMonitor("a", Runnable::run, () -> now);
    private final Function<Boolean, ConnectionStates.Facts> facts =
            hearsOthers -> new ConnectionStates.Facts(true, true, true, true, hearsOthers);

    @Test
    void shouldWantAStepForAProbeUnlessItIsSteadilyReady() {
        assertThat(watch.heard()).as("joining").isTrue();

        watch.onTick(facts);
        assertThat(watch.heard()).as("ready").isFalse();

        now += watch.nanosUntilDue();
        watch.onTick(facts);
        assertThat(watch.heard()).as("about to be isolated").isTrue();
    }

    /** Proves that a node which is looked at only when that is due becomes isolated in time. */
    @Test
    void shouldBeDueWhenTheSilenceIsTooLongAndWhenThatIsSettled() {
        watch.onTick(facts);
        assertThat(watch.now()).isEqualTo(Connection.READY);

        assertThat(watch.nanosUntilDue()).isEqualTo(5 * SECOND);
        now += watch.nanosUntilDue();
        watch.onTick(facts);
        assertThat(watch.now()).isEqualTo(Connection.READY);

        assertThat(watch.nanosUntilDue()).isEqualTo(SECOND);
        now += watch.nanosUntilDue();
        watch.onTick(facts);
        assertThat(watch.now()).isEqualTo(Connection.ISOLATED);
        assertThat(watch.nanosUntilDue()).isEqualTo(Steppable.NEVER);
    }
}
