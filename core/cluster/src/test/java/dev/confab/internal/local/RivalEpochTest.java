package dev.confab.internal.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.Epoch;
import dev.confab.gossip.wire.Head;
import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.replica.Replica;
import dev.confab.internal.replica.ReplicaLimits;
import dev.confab.internal.state.ClusterSettings;
import dev.confab.internal.state.PersistentMap;
import dev.confab.internal.state.State;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A voter that has just started. It was restored at hour 10, and has its last commit at hour 11. */
final class RivalEpochTest {

    private static final PeerId SELF = PeerId.of("a");

    @TempDir
    Path home;

    private final Replica replica = new Replica(SELF, state(counterAt(10), 11), ReplicaLimits.DEFAULT);
    private DataDirectory directory;

    @BeforeEach
    void open() {
        directory = DataDirectory.open(home, "test", SELF, 1, 1);
        directory.become(directory.identity().withEpoch(counterAt(10)));
    }

    @AfterEach
    void close() {
        directory.close();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a later restore, 12, 12, false",
        "a later restore above a wrong counter, 17, 12, false",
        "an earlier one by a wrong clock, 17, 17, true",
        "an earlier one whose clock was corrected, 17, 9, true",
        "the same after its counter has come, 12, 9, true"
    })
    void shouldFollowOnlyALaterEpoch(String what, int counterHour, int commitHour, boolean isRefused) {
        assertThat(start(replica).refuses(state(counterAt(counterHour), commitHour), hour(13)))
                .isEqualTo(isRefused);
    }

    @Test
    void shouldRefuseAfterARestartWhenTheWrongTimeHasComeUntilItsOwnEpochIsHigher() {
        State wrong = state(counterAt(17), 17);
        start(replica).refuses(wrong, hour(13));

        RivalEpoch restarted = start(replica);

        assertThat(restarted.problem()).isPresent();
        assertThat(restarted.refuses(wrong, hour(20))).isTrue();
        directory.become(directory.identity().withEpoch(counterAt(20)));
        assertThat(restarted.problem()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3", "13"})
    void shouldFollowARestoreThatWasNumberedAboveTheCounterOfItsOwnWrongClock(int hourNow) {
        assertThat(start(replica).refuses(state(counterAt(10) + 1, 2), hour(hourNow)))
                .isFalse();
    }

    @Test
    void shouldFollowAnyRestoreIfItsClusterWasNeverRestored() {
        directory.become(directory.identity().withEpoch(1));
        Replica founded = new Replica(SELF, state(1, 11), ReplicaLimits.DEFAULT);

        assertThat(start(founded).refuses(state(counterAt(17), 17), hour(13))).isFalse();
    }

    private RivalEpoch start(Replica own) {
        return new RivalEpoch(directory, own, (task, delay) -> task.run());
    }

    private static State state(long counter, int commitHour) {
        Head head = new Head(new Epoch(counter, 1), 5, Head.EMPTY.chain());
        return new State(head, hour(commitHour), ClusterSettings.UNFOUNDED, PersistentMap.empty(), 0);
    }

    private static long counterAt(int hour) {
        return EpochCounter.clockAt(hour(hour));
    }

    private static Instant hour(int hour) {
        return Instant.parse("2026-06-01T00:00:00Z").plusSeconds(3_600L * hour);
    }
}
