package dev.confab.internal.voters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.raft.FakeLedger;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.raft.Voters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** {@code a} leads. Nodes named {@code pod…} have no data directory, and those named {@code old…} do not answer. */
final class VoterShortageTest {

    private static final VoterPolicy POLICY = new VoterPolicy(3, Duration.ofMinutes(2), false);

    private final List<VoterId> asked = new ArrayList<>();
    private final VoterShortage shortage = new VoterShortage(id -> {
        asked.add(id);
        return id.node().name().startsWith("old")
                ? CompletableFuture.failedFuture(new IllegalStateException("unknown subject"))
                : CompletableFuture.completedFuture(!id.node().name().startsWith("pod"));
    });
    private final List<VoterPolicy.Peer> peers = new ArrayList<>();
    private final Set<PeerId> inRollouts = new HashSet<>();
    private final Set<VoterId> late = new HashSet<>();
    private Voters voters = FakeLedger.voting(1, "a");
    private long nowNanos;

    @Test
    void shouldNameTheNodesThatCouldVoteUntilTheyDo() {
        join("b", "c", "pod");
        inRollouts.add(PeerId.of("b"));

        assertThat(after(VoterShortage.GRACE_PERIOD)).isEmpty();
        assertThat(after(Duration.ofSeconds(1)).orElseThrow())
                .contains("1 of 3 wanted voters", "b (it has the candidates of a rollout", "c (it is not invited")
                .doesNotContain("pod");

        voters = FakeLedger.voting(2, "a", "b", "c");
        assertThat(after(Duration.ofSeconds(1))).isEmpty();
    }

    @Test
    void shouldSayNothingOfAClusterThatCannotGrow() {
        join("b", "old");
        peers.add(new VoterPolicy.Peer(FakeLedger.id("ephemeral"), Duration.ZERO, true, true, Location.UNKNOWN));
        for (int i = 0; i < 100; i++) {
            join("pod" + i);
        }

        after(Duration.ofSeconds(1));
        assertThat(asked).hasSize(DirectorySurvey.QUESTIONS_MAX);

        assertThat(after(Duration.ofMinutes(10))).isEmpty();
        assertThat(asked).filteredOn(id -> !id.node().name().equals("old")).doesNotHaveDuplicates();
        assertThat(asked).filteredOn(id -> id.node().name().equals("old")).hasSizeBetween(2, 10);
    }

    @Test
    void shouldAskNobodyWhileAVoterRestarts() {
        voters = FakeLedger.voting(1, "a", "b", "c");
        join("b", "d");
        peers.add(new VoterPolicy.Peer(FakeLedger.id("c"), Duration.ofMinutes(1), true, false, Location.UNKNOWN));

        assertThat(after(Duration.ofMinutes(1))).isEmpty();
        assertThat(asked).isEmpty();
    }

    @Test
    void shouldWaitForANewcomerUntilItIsLate() {
        join("b", "c");
        List<Voters.Seat> seats =
                List.of(new Voters.Seat(FakeLedger.id("a"), true), new Voters.Seat(FakeLedger.id("b"), false));
        voters = new Voters(1, 2, seats, true);
        assertThat(after(Duration.ofMinutes(1))).isEmpty();

        late.add(FakeLedger.id("b"));

        assertThat(after(Duration.ofMinutes(1)).orElseThrow()).contains("b (it does not catch up");
    }

    private void join(String... names) {
        for (String name : names) {
            peers.add(new VoterPolicy.Peer(FakeLedger.id(name), Duration.ZERO, true, false, Location.UNKNOWN));
        }
    }

    /** Looks once a second. */
    private Optional<String> after(Duration time) {
        VoterPolicy.Situation now = new VoterPolicy.Situation(
                FakeLedger.id("a"),
                voters,
                Duration.ZERO,
                Set.of(),
                late,
                peers,
                Set.of(),
                Set.of(),
                inRollouts,
                PinnedVoters.Pins.NONE,
                Location.UNKNOWN,
                Set.of(),
                Set.of());
        for (int i = 0; i < time.toSeconds(); i++) {
            nowNanos += Duration.ofSeconds(1).toNanos();
            shortage.check(POLICY, now, nowNanos);
        }
        return shortage.text();
    }
}
