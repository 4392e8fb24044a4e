package dev.confab.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.testing.CommitHistory;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class ShownAgeTest {

    private final CommitHistory history = CommitHistory.founded().grow(4);
    private long replica = 1;
    private long shown = 1;

    /** The replica was always confirmed 5 ns ago. */
    private final ShownAge age = new ShownAge(
            (epoch, now) -> OptionalLong.of(5),
            () -> history.stateAt(replica).head(),
            () -> history.stateAt(shown).head());

    @Test
    void shouldGrowWhileTheViewLagsAndFollowAViewThatNeverCatchesUp() {
        assertThat(at(100)).hasValue(5);
        replica = 2;
        assertThat(at(200)).hasValue(105);
        replica = 3;
        assertThat(at(300)).hasValue(205);
        shown = 2;
        assertThat(at(400)).hasValue(205);
        shown = 3;
        assertThat(at(500)).hasValue(5);
    }

    @Test
    void shouldBeUnknownBeforeAnyConfirmedStateOfThatEpochIsShown() {
        shown = 0;
        assertThat(at(100)).isEmpty();
        shown = 1;
        assertThat(age.nanos(new Epoch(2, 9), 200)).isEmpty();
    }

    @Test
    void shouldBeUnknownWhileTheHigherRevisionOfAnotherClusterIsShown() {
        Head successor = history.successor(2).state().head();
        ShownAge switching = new ShownAge(
                (epoch, now) -> OptionalLong.of(5),
                () -> successor,
                () -> history.state().head());

        assertThat(switching.nanos(successor.epoch(), 100)).isEmpty();
    }

    private OptionalLong at(long nowNanos) {
        return age.nanos(CommitHistory.EPOCH, nowNanos);
    }
}
