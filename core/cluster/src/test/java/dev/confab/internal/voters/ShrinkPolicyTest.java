package dev.confab.internal.voters;

import static dev.confab.internal.raft.FakeLedger.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.internal.raft.FakeLedger;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.raft.Voters;
import dev.confab.internal.voters.VoterPolicy.Peer;
import dev.confab.internal.voters.VoterPolicy.Situation;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Unless a test says otherwise, {@code s} leads and is the only seed, and {@code a} and {@code b} vote too. */
final class ShrinkPolicyTest {

    private final Set<VoterId> closed = new HashSet<>();
    private final Set<VoterId> away = new HashSet<>();
    private final Set<VoterId> waiting = new HashSet<>();
    private Voters voters = FakeLedger.voting(1, "s", "a", "b");
    private Set<VoterId> seeds = Set.of(id("s"));
    private VoterId leader = id("s");

    @Test
    void shouldRemoveNobodyWhileTheOthersAreAMajority() {
        isClosing("a");

        assertThat(next()).isEmpty();
    }

    @Test
    void shouldRemoveTheClosedVoterAndThenTheClosingOne() {
        isClosing("a");
        hasClosed("b");
        assertThat(next()).contains(id("b"));

        voters = FakeLedger.voting(2, "s", "a");

        assertThat(next()).contains(id("a"));
    }

    @Test
    void shouldFirstRemoveTheVoterThatMayStopAtAnyMoment() {
        isClosing("a");
        closed.add(id("b"));

        assertThat(next()).contains(id("b"));
    }

    @Test
    void shouldRemoveNobodyIfTheOtherVoterWasKilled() {
        away.add(id("a"));
        isClosing("b");

        assertThat(next()).isEmpty();
    }

    @Test
    void shouldKeepASeedThatIsAwayAndStopOnceTheOthersAreAMajority() {
        voters = FakeLedger.voting(1, "s", "t", "a", "b", "c");
        seeds = Set.of(id("s"), id("t"));
        away.add(id("t"));
        hasClosed("a");
        isClosing("b");
        assertThat(next()).contains(id("a"));

        voters = FakeLedger.voting(2, "s", "t", "b", "c");
        assertThat(next()).contains(id("b"));

        voters = FakeLedger.voting(3, "s", "t", "c");
        assertThat(next()).isEmpty();
    }

    @Test
    void shouldRemoveNobodyForASeedThatCloses() {
        voters = FakeLedger.voting(1, "s", "t", "a");
        seeds = Set.of(id("s"), id("t"));
        hasClosed("a");
        waiting.add(id("t"));

        assertThat(next()).isEmpty();
    }

    @Test
    void shouldNotShrinkToAVoterThatIsNoSeed() {
        seeds = Set.of();
        hasClosed("a");
        isClosing("b");

        assertThat(next()).isEmpty();
    }

    @Test
    void shouldWaitUntilTheLastChangeIsConfirmed() {
        voters = voters.confirmed(false);
        hasClosed("a");
        isClosing("b");

        assertThat(next()).isEmpty();
    }

    @Test
    void shouldWaitForASpareNodeUntilTimeRunsOut() {
        hasClosed("a");
        isClosing("b");

        assertThat(new ShrinkPolicy(closed, false).next(situation(), true)).isEmpty();
        assertThat(new ShrinkPolicy(closed, true).next(situation(), true)).contains(id("a"));
    }

    @Test
    void shouldLeaveItToTheNextLeaderIfTheLeaderIsClosingAndASeedRuns() {
        leader = id("a");
        closed.add(leader);
        isClosing("b");
        ShrinkPolicy policy = new ShrinkPolicy(closed, true);
        assertThat(next()).isEmpty();
        assertThat(policy.needsOtherLeader(situation())).isTrue();

        away.add(id("s"));

        assertThat(policy.needsOtherLeader(situation())).isFalse();
    }

    private void isClosing(String name) {
        closed.add(id(name));
        waiting.add(id(name));
    }

    private void hasClosed(String name) {
        closed.add(id(name));
        away.add(id(name));
    }

    private Optional<VoterId> next() {
        return new ShrinkPolicy(closed, false).next(situation(), false);
    }

    private Situation situation() {
        List<Peer> peers = voters.voting().stream()
                .filter(id -> !id.equals(leader))
                .map(id -> new Peer(id, Duration.ofSeconds(away.contains(id) ? 1 : 0), true, false, Location.UNKNOWN))
                .toList();
        return new Situation(
                leader,
                voters,
                Duration.ZERO,
                Set.of(),
                Set.of(),
                peers,
                waiting,
                Set.of(),
                Set.of(),
                PinnedVoters.Pins.NONE,
                Location.UNKNOWN,
                Set.of(),
                seeds);
    }
}
