package dev.confab.internal.voters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.Steppable;
import dev.confab.internal.raft.FakeLedger;
import dev.confab.internal.raft.TimeoutScale;
import dev.confab.internal.raft.VoterChange;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.raft.Voters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code a} leads, {@code c} is dead, and {@code d} is invited for it, but does not answer where no test wants it. */
@Tag("slow")
final class VoterReconcilerTest {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final long TICK_NANOS = Duration.ofSeconds(20).toNanos();

    private final Set<VoterId> seeds = new HashSet<>();
    private final FakeLedger ledger = new FakeLedger(FakeLedger.voting(1, "a", "b", "c"));
    private final List<VoterId> invited = new ArrayList<>();
    private final List<VoterPolicy.Peer> sights =
            new ArrayList<>(List.of(sight("b", Duration.ZERO), sight("c", PATIENCE), sight("d", Duration.ZERO)));
    private Function<VoterId, CompletableFuture<Optional<String>>> answers = id -> new CompletableFuture<>();
    private final Set<PeerId> inRollouts = new HashSet<>();
    private final VoterShortage shortage = new VoterShortage(id -> CompletableFuture.completedFuture(true));
    private final FakeBackups backups = new FakeBackups();
    private ShrinkPolicy shrinkPolicy = ShrinkPolicy.NONE;
    private final VoterReconciler voterReconciler = new VoterReconciler(
            () -> FakeLedger.id("a"),
            Location.UNKNOWN,
            () -> new VoterPolicy(3, PATIENCE, false),
            () -> shrinkPolicy,
            seeds::contains,
            () -> sights,
            () -> inRollouts,
            (id, voters) -> {
                invited.add(id);
                return answers.apply(id);
            },
            node -> Optional.empty(),
            () -> PinnedVoters.Pins.NONE,
            shortage,
            new VoterSpread(true, PATIENCE, new DirectorySurvey(id -> CompletableFuture.completedFuture(true))),
            backups.survey(""),
            new ClosingReconciler(new FakeNodes(), Runnable::run, TimeoutScale.NONE, () -> 0),
            Runnable::run,
            TimeoutScale.NONE);
    private long nowNanos;

    private static VoterPolicy.Peer sight(String name, Duration absence) {
        return new VoterPolicy.Peer(FakeLedger.id(name), absence, true, false, Location.UNKNOWN);
    }

    @BeforeEach
    void lead() {
        ledger.isLeader = true;
        tick();
        assertThat(invited).containsExactly(FakeLedger.id("d"));
    }

    @Test
    void shouldKeepAVoterWithoutWhichARolloutCouldKillTheQuorum() {
        inRollouts.add(PeerId.of("b"));

        CompletableFuture<Void> demoted = voterReconciler.carryOut(
                ledger, new VoterChangeRequest(VoterChangeRequest.Kind.DEMOTE, PeerId.of("c")), nowNanos);

        assertThat(demoted).failsWithin(Duration.ZERO).withThrowableThat().withMessageContaining("half of the voters");
    }

    @Test
    void shouldReportAShortageOnlyWhileItLeads() {
        answers = id -> CompletableFuture.completedFuture(Optional.of("its ledger is gone"));
        ledger.term++;
        for (int i = 0; i < 4; i++) {
            tick();
        }
        assertThat(shortage.text().orElseThrow()).contains("2 of 3 wanted voters", "d (its ledger is gone)");

        ledger.isLeader = false;
        tick();

        assertThat(shortage.text()).isEmpty();
    }

    @Test
    void shouldLetAVoterWithBackupsLeadAndPauseIfThatFails() {
        sights.set(1, sight("c", Duration.ZERO));
        backups.places.put("c", "/backups");
        backups.incarnation++;
        ledger.term++;
        tick();
        tick(VoterReconciler.HANDOVER_DELAY.minusSeconds(1).toNanos());
        assertThat(ledger.handovers).isEmpty();

        tick();
        assertThat(ledger.heirs).accepts(FakeLedger.id("c")).rejects(FakeLedger.id("b"));
        ledger.handovers.get(0).complete(false);
        tick(Duration.ofSeconds(1).toNanos());
        assertThat(ledger.handovers).hasSize(1);
    }

    @Test
    void shouldNotInviteARemovedVoterThatIsStillClosing() {
        beginAnew(id -> consent());
        ledger.voters = FakeLedger.voting(2, "a", "b");
        sights.remove(1);
        shrinkPolicy = new ShrinkPolicy(Set.of(FakeLedger.id("b"), FakeLedger.id("d")), false);
        seeds.add(FakeLedger.id("a"));

        CompletableFuture<Void> released = release("b");
        tick();

        assertThat(invited).isEmpty();
        assertThat(ledger.changes).containsExactly(new VoterChange.Remove(FakeLedger.id("b")));
        assertThat(released).isNotDone();
    }

    @Test
    void shouldNotLetAClosingVoterGoWhileItIsClosingItself() {
        beginAnew(id -> consent());
        sights.remove(2);
        sights.set(1, sight("c", Duration.ZERO));
        shrinkPolicy = new ShrinkPolicy(Set.of(FakeLedger.id("a"), FakeLedger.id("b")), false);
        seeds.add(FakeLedger.id("c"));

        CompletableFuture<Void> released = release("b");
        tick();

        assertThat(released).isNotDone();
        assertThat(ledger.changes).isEmpty();
    }

    private CompletableFuture<Void> release(String name) {
        return voterReconciler.carryOut(
                ledger, new VoterChangeRequest(VoterChangeRequest.Kind.RELEASE, PeerId.of(name)), nowNanos);
    }

    @Test
    void shouldTakeOneStepAtATime() {
        tick();
        tick();

        assertThat(invited).hasSize(1);
    }

    /** Proves that a step which its engine took with it does not stop the reconciler for ever. */
    @Test
    void shouldBeginAnewWhenItLeadsAgain() {
        ledger.isLeader = false;
        tick();
        ledger.isLeader = true;
        tick();

        assertThat(invited).hasSize(2);
    }

    /** Proves the same where a slow loop did not see that another led meanwhile. */
    @Test
    void shouldBeginAnewInAnotherTerm() {
        ledger.term++;
        tick();

        assertThat(invited).hasSize(2);
    }

    @Test
    void shouldBeDueWhileAStepIsUnderWayAndNeverWhereItDoesNotLead() {
        assertThat(voterReconciler.nanosUntilDue(nowNanos)).isLessThanOrEqualTo(0);

        ledger.isLeader = false;
        tick();

        assertThat(voterReconciler.nanosUntilDue(nowNanos)).isEqualTo(Steppable.NEVER);
    }

    @Test
    void shouldTellThoseWhoWaitThatItLeadsNoMore() {
        CompletableFuture<Void> promoted = voterReconciler.carryOut(
                ledger, new VoterChangeRequest(VoterChangeRequest.Kind.PROMOTE, PeerId.of("d")), nowNanos);
        assertThat(promoted).isNotDone();

        voterReconciler.end();

        assertThat(promoted).isCompletedExceptionally();
    }

    @Test
    void shouldRunWhatNeedsTheSameVotersBetweenTwoSteps() {
        // given
        CompletableFuture<Optional<String>> answer = new CompletableFuture<>();
        beginAnew(id -> answer);
        tick();
        CompletableFuture<Void> action = new CompletableFuture<>();

        // when
        CompletableFuture<Void> done = voterReconciler.whileVotersStay(ledger, () -> action);
        answer.complete(Optional.empty());
        ledger.change.complete(ledger.voters);
        tick();
        tick();

        // then
        assertThat(done).isNotDone();
        assertThat(ledger.changes).hasSize(1);

        // when
        action.complete(null);
        tick();

        // then
        assertThat(done).isCompleted();
        assertThat(ledger.changes).hasSize(2);
    }

    /** Proves that nobody waits for a step that its engine took with it. */
    @Test
    void shouldTellThoseWhoWaitForTheEndOfAStepThatItLeadsNoMore() {
        CompletableFuture<Void> waiting =
                voterReconciler.whileVotersStay(ledger, () -> CompletableFuture.completedFuture(null));
        assertThat(waiting).isNotDone();

        ledger.isLeader = false;
        tick();

        assertThat(waiting).isCompletedExceptionally();
    }

    /** Proves that one which cannot is not asked every few seconds for ever. */
    @Test
    void shouldAskOneThatRefusesEverMoreSeldom() {
        // given
        beginAnew(id -> refusal());

        // when
        for (int i = 0; i < 180; i++) {
            tick(); // for an hour
        }

        // then
        assertThat(invited).hasSizeBetween(5, 20);
    }

    /** Proves that many that cannot do not keep the leader from the one that can: it began anew with the first. */
    @Test
    void shouldComeToTheOneThatCanBehindManyThatCannot() {
        // given
        sights.remove(2);
        for (int i = 0; i < 100; i++) {
            sights.add(sight("diskless-" + i, Duration.ZERO));
        }
        sights.add(sight("z", Duration.ZERO));
        beginAnew(id -> id.equals(FakeLedger.id("z")) ? consent() : refusal());

        // when
        for (int i = 0; i < 600 && ledger.changes.isEmpty(); i++) {
            tick(Duration.ofMillis(100).toNanos());
        }

        // then
        assertThat(ledger.changes).containsExactly(new VoterChange.Add(FakeLedger.id("z")));
    }

    /**
     * Proves that a newcomer which is started again is asked at once when it is back, though it lost its seat
     * meanwhile.
     */
    @Test
    void shouldNotHoldItAgainstANewcomerThatItDidNotAnswerMeanwhile() {
        // given
        Voters three = ledger.voters;
        ledger.voters = withNewcomer(three, "d");
        beginAnew(id -> refusal());
        for (int i = 0; i < 5; i++) {
            tick();
        }
        assertThat(invited).hasSize(5);

        // when
        ledger.voters = three;
        answers = id -> consent();
        tick(Duration.ofSeconds(1).toNanos());

        // then
        assertThat(ledger.changes).containsExactly(new VoterChange.Add(FakeLedger.id("d")));
    }

    /** Proves that a newcomer that lives and does not come up is not waited for without limit. */
    @Test
    void shouldAskAnotherWhereTheNewcomerDoesNotComeUp() {
        // given
        Voters three = ledger.voters;
        beginAnew(id -> consent());
        ledger.changes.clear();
        sights.add(sight("e", Duration.ZERO));
        ledger.voters = withNewcomer(three, "d");
        ledger.change = CompletableFuture.completedFuture(three);
        voterReconciler.end();
        long beginNanos = nowNanos;

        // when
        while (ledger.changes.isEmpty() && nowNanos - beginNanos < 2 * CatchUpTimer.TIME_MAX.toNanos()) {
            tick();
        }

        // then
        assertThat(ledger.changes).containsExactly(new VoterChange.Remove(FakeLedger.id("d")));
        assertThat(nowNanos - beginNanos).isGreaterThan(CatchUpTimer.TIME_MAX.toNanos());

        // when
        ledger.voters = three;
        tick();

        // then
        assertThat(ledger.changes).last().isEqualTo(new VoterChange.Add(FakeLedger.id("e")));
    }

    /** Proves that one of four that live goes, though nobody asked for it, and not while an operator may still want five. */
    @Test
    void shouldRemoveOneOfFourAfterAWhile() {
        // given
        Voters four = Stream.of("a", "b", "c", "d")
                .map(FakeLedger::id)
                .map(id -> new Voters.Seat(id, true))
                .collect(Collectors.collectingAndThen(Collectors.toList(), seats -> new Voters(1, 9, seats, true)));
        sights.clear();
        List.of("b", "c", "d").forEach(name -> sights.add(sight(name, Duration.ZERO)));
        ledger.voters = four;
        beginAnew(id -> consent());
        tick();

        // when
        tick(PATIENCE.toNanos() - 1);
        assertThat(ledger.changes).isEmpty();
        tick(TICK_NANOS);

        // then
        assertThat(ledger.changes).containsExactly(new VoterChange.Remove(FakeLedger.id("d")));
    }

    private static Voters withNewcomer(Voters voters, String name) {
        List<Voters.Seat> seats = new ArrayList<>(voters.seats());
        seats.add(new Voters.Seat(FakeLedger.id(name), false));
        return new Voters(voters.term(), voters.index() + 1, seats, true);
    }

    /** As one that was elected just now. */
    private void beginAnew(Function<VoterId, CompletableFuture<Optional<String>>> answered) {
        voterReconciler.end();
        invited.clear();
        answers = answered;
    }

    private static CompletableFuture<Optional<String>> refusal() {
        return CompletableFuture.completedFuture(Optional.of("it has no data directory"));
    }

    private static CompletableFuture<Optional<String>> consent() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    private void tick() {
        tick(TICK_NANOS);
    }

    private void tick(long nanos) {
        nowNanos += nanos;
        voterReconciler.onTick(ledger, nowNanos);
    }
}
