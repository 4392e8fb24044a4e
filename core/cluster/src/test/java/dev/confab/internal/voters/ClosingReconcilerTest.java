package dev.confab.internal.voters;

import static dev.confab.internal.raft.FakeLedger.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.raft.FakeLedger;
import dev.confab.internal.raft.TimeoutScale;
import dev.confab.internal.raft.VoterChange;
import dev.confab.internal.raft.Voters;
import dev.confab.internal.text.ReleasedText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** {@code a} leads. */
final class ClosingReconcilerTest {

    private final FakeLedger ledger = new FakeLedger(FakeLedger.voting(1, "a"));
    private final FakeNodes nodes = new FakeNodes();
    private final List<VoterPolicy.Peer> peers = new ArrayList<>();
    private final Set<PeerId> holders = new HashSet<>();
    private long nowNanos;
    private final ClosingReconciler closingReconciler =
            new ClosingReconciler(nodes, Runnable::run, TimeoutScale.NONE, () -> nowNanos);

    @Test
    void shouldRemoveAVoterThatDoesNotAnswerBeforeTheClosingOne() {
        votingWith("b", "c");
        nodes.objections.put("c", FakeNodes.SILENT);

        closes("b");
        step();

        assertThat(ledger.changes).containsExactly(new VoterChange.Remove(id("c")));
    }

    @Test
    void shouldNotHandOverToAClosingVoterWhoseNoticeHasNotArrived() {
        votingWith("b");
        nodes.objections.put("b", ReleasedText.CLOSING.text());

        closes("a");
        step();

        assertThat(ledger.handovers).isEmpty();
        assertThat(ledger.changes).containsExactly(new VoterChange.Remove(id("b")));
    }

    @Test
    void shouldLetAVoterGoOnlyWhenItsRemovalIsConfirmed() {
        ledger.voters = ledger.voters.confirmed(false);
        closes("b");
        closingReconciler.releaseNonMembers(ledger.voters);
        assertThat(closes("b")).isFalse();

        closingReconciler.releaseNonMembers(ledger.voters.confirmed(true));

        assertThat(closes("b")).isTrue();
    }

    @Test
    void shouldFindASuccessorThatItHasNotMetAndThatCannotVoteYet() {
        nodes.onConnecting = () -> sees("b");
        nodes.objections.put("b", "it has no state of the cluster yet");
        assertThat(mayStopAfterSteps()).isFalse();

        nodes.objections.clear();

        assertThat(mayStopAfterSteps()).isFalse();
        assertThat(ledger.changes).contains(new VoterChange.Add(id("b")));
    }

    @Test
    void shouldWaitForANodeThatCannotVoteYetUntilItIsGone() {
        sees("b");
        nodes.objections.put("b", "it has no state of the cluster yet");
        assertThat(mayStopAfterSteps()).isFalse();
        nowNanos += Duration.ofMinutes(1).toNanos();
        assertThat(mayStopAfterSteps()).isFalse();

        peers.clear();

        assertThat(mayStopAfterSteps()).isTrue();
    }

    @Test
    void shouldFindASuccessorAmongManyFollowersAndDeadNodesInAFewSteps() {
        for (int i = 0; i < 4 * ClosingReconciler.SURVEY_MAX; i++) {
            sees("follower-" + i);
            nodes.objections.put("follower-" + i, i % 2 == 0 ? ReleasedText.NO_DIRECTORY.text() : FakeNodes.SILENT);
        }
        sees("z");

        mayStopAfterSteps();

        assertThat(ledger.changes).contains(new VoterChange.Add(id("z")));
    }

    @Test
    void shouldLetAnotherVoterLeadIfTheFirstDoesNotTakeOver() {
        votingWith("b", "c");
        closes("a");
        step();
        assertThat(ledger.heirs).accepts(id("b"));

        ledger.handovers.get(0).complete(false);
        step();

        assertThat(ledger.heirs).accepts(id("c"));
    }

    @Test
    void shouldAddASecondLearnerIfTheFirstHasNotCaughtUpInHalfOfTheTime() {
        List.of("b", "c").forEach(this::sees);
        ledger.voters =
                new Voters(1, 1, List.of(new Voters.Seat(id("a"), true), new Voters.Seat(id("b"), false)), true);
        mayStopAfterSteps();
        assertThat(ledger.changes).isEmpty();

        closingReconciler.onClosing(id("a"), true, ledger.voters);
        step();

        assertThat(ledger.changes).containsExactly(new VoterChange.Add(id("c")));
    }

    @Test
    void shouldStopAtOnceIfTheOthersCloseOrHaveNoDirectory() {
        sees("b");
        sees("c");
        nodes.objections.put("b", ReleasedText.CLOSING.text());
        nodes.objections.put("c", "it has no data directory, so it could not remember what it agreed to");

        assertThat(mayStopAfterSteps()).isTrue();
        assertThat(closingReconciler.isStopped()).isTrue();
    }

    @Test
    void shouldStopLastOnlyAfterARemovedVoterHasHeardThatItMay() {
        closes("b");
        assertThat(mayStopAfterSteps()).isFalse();

        assertThat(closes("b")).isTrue();

        assertThat(mayStopAfterSteps()).isTrue();
    }

    @Test
    void shouldTakeTheCandidatesOnlyFromAHolderThatAgreesToVote() {
        sees("b");
        sees("c");
        holders.addAll(List.of(PeerId.of("b"), PeerId.of("c")));
        nodes.objections.put("b", ReleasedText.CLOSING.text());

        mayStopAfterSteps();

        assertThat(nodes.withdrawn).containsOnly(PeerId.of("c"));
    }

    @Test
    void shouldForgetANoticeThatIsNotRepeated() {
        votingWith("b");
        closes("b");

        nowNanos += ClosingReconciler.NOTICE_LIFETIME.toNanos();
        closingReconciler.releaseNonMembers(ledger.voters);

        assertThat(closingReconciler.isNeeded(ledger.voters)).isFalse();
    }

    private boolean mayStopAfterSteps() {
        for (int i = 0; i < 6; i++) {
            closes("a");
            step();
        }
        return closes("a");
    }

    private void step() {
        closingReconciler.releaseNonMembers(ledger.voters);
        VoterPolicy.Situation now = new VoterPolicy.Situation(
                id("a"),
                ledger.voters,
                Duration.ZERO,
                Set.of(),
                Set.of(),
                peers,
                Set.of(),
                Set.of(),
                holders,
                PinnedVoters.Pins.NONE,
                Location.UNKNOWN,
                Set.of(),
                Set.of());
        assertThat(closingReconciler.step(ledger, 3, now)).isNotCompletedExceptionally();
    }

    private boolean closes(String name) {
        return closingReconciler.onClosing(id(name), false, ledger.voters);
    }

    private void votingWith(String... others) {
        List<String> names = new ArrayList<>(List.of(others));
        names.forEach(this::sees);
        names.add("a");
        ledger.voters = FakeLedger.voting(1, names.toArray(String[]::new));
    }

    private void sees(String name) {
        peers.add(new VoterPolicy.Peer(id(name), Duration.ZERO, true, false, Location.UNKNOWN));
    }
}
