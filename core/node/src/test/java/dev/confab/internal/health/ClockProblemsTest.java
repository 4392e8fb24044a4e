package dev.confab.internal.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.raft.FakeLedger;
import dev.confab.internal.raft.Voters;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ClockProblemsTest {

    private static final Instant NOW = Instant.parse("2027-01-01T12:00:00Z");

    private final SortedMap<PeerId, Duration> wrong = new TreeMap<>();
    private final FakeLedger leader = new FakeLedger(Voters.NONE) {
        @Override
        public SortedMap<PeerId, Duration> wrongClocks() {
            return wrong;
        }

        @Override
        public Optional<PeerId> leader() {
            return Optional.of(PeerId.of("leader"));
        }
    };

    @Test
    void shouldReportNothingWithinAMinute() {
        assertThat(ClockProblems.of(leader, NOW.plusSeconds(60), NOW)).isEmpty();
    }

    @Test
    void shouldSayUntilWhenTheLogsTimeIsAhead() {
        assertThat(ClockProblems.of(leader, NOW.plusSeconds(61), NOW))
                .singleElement()
                .asString()
                .contains("until 2027-01-01T12:01:01Z");
    }

    @Test
    void shouldNotBlameTheLogForALeaderThatIsBehind() {
        Duration offset = Duration.ofHours(-8);
        wrong.put(PeerId.of("leader"), offset);

        assertThat(ClockProblems.of(leader, NOW, NOW.plus(offset)))
                .singleElement()
                .asString()
                .contains("voter leader is 8 h behind");
        assertThat(ClockProblems.of(leader, NOW.plusSeconds(61), NOW.plus(offset)))
                .last()
                .asString()
                .contains("until 2027-01-01T12:01:01Z");
    }

    @Test
    void shouldNameEachVoterWithAWrongClock() {
        wrong.putAll(Map.of(PeerId.of("a"), Duration.ofDays(365).minusMillis(3), PeerId.of("b"), Duration.ofHours(-3)));

        assertThat(ClockProblems.of(leader, NOW, NOW))
                .satisfiesExactly(
                        first -> assertThat(first).contains("voter a is 365 days ahead"),
                        second -> assertThat(second).contains("voter b is 3 h behind"));
    }
}
