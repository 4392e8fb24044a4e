package dev.confab.internal.voters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.raft.VoterChange;
import dev.confab.internal.raft.VoterChange.Add;
import dev.confab.internal.raft.VoterChange.Promote;
import dev.confab.internal.raft.VoterChange.Remove;
import dev.confab.internal.raft.VoterId;
import dev.confab.internal.raft.Voters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader is always {@code a}; {@code a}, {@code b} and {@code c} vote, unless a test says otherwise. */
final class VoterPolicyTest {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration NOW = Duration.ZERO;
    private static final Duration AWAY = Duration.ofNanos(1);

    private final Map<String, String> pins = new HashMap<>();
    private final Set<VoterId> seeds = new HashSet<>();
    private final List<Voters.Seat> seats = new ArrayList<>();
    private final List<VoterPolicy.Peer> peers = new ArrayList<>();
    private final Set<VoterId> caughtUp = new HashSet<>();
    private final Set<VoterId> withBackups = new HashSet<>();
    private final Set<VoterId> late = new HashSet<>();
    private final Set<VoterId> leaving = new HashSet<>();
    private final Set<PeerId> inRollouts = new HashSet<>();
    private final Set<VoterId> wanted = new HashSet<>();
    private boolean isConfirmed = true;
    private boolean mayTakeHolders;
    private int target = 3;
    private Duration unchanged = NOW;

    @BeforeEach
    void threeVote() {
        votes("a");
        votes("b");
        votes("c");
    }

    @Test
    void shouldGiveNoVoteToANodeInARollout() {
        sees("b", NOW);
        sees("c", PATIENCE);
        sees("d", NOW);
        sees("e", NOW);
        inRollouts.add(PeerId.of("d"));
        assertThat(next()).contains(new VoterChange.Add(id("e")));

        follows("d");
        caughtUp.add(id("d"));
        assertThat(next()).contains(new VoterChange.Remove(id("d")));
    }

    @Test
    void shouldGrowByAHolderOfCandidatesOnlyIfItMayAndHasNoOtherNode() {
        seats.remove(2);
        sees("b", NOW);
        sees("c", NOW);
        inRollouts.add(PeerId.of("c"));
        assertThat(next()).isEmpty();

        mayTakeHolders = true;
        assertThat(next()).contains(new VoterChange.Add(id("c")));

        sees("d", NOW);
        assertThat(next()).contains(new VoterChange.Add(id("d")));
    }

    @Test
    void shouldLeaveAGroupAloneThatIsAsItShouldBe() {
        sees("b", NOW);
        sees("c", NOW);
        sees("d", NOW);

        assertThat(next()).isEmpty();
    }

    @Test
    void shouldWaitForAVoterThatIsAwayForLessThanItsPatience() {
        sees("b", NOW);
        sees("c", PATIENCE.minusNanos(1));
        sees("d", NOW);

        assertThat(next()).isEmpty();
    }

    @Test
    void shouldBringANewcomerUpForADeadVoter() {
        sees("b", NOW);
        sees("c", PATIENCE);
        sees("d", NOW);

        assertThat(next()).contains(new Add(id("d")));
    }

    @Test
    void shouldNotTakeADeadVoterAwayWhereNobodyCanComeForIt() {
        sees("b", NOW);
        sees("c", PATIENCE);
        sees("d", AWAY);

        assertThat(next()).isEmpty();
    }

    @Test
    void shouldWaitUntilTheNewcomerHasCaughtUp() {
        sees("b", NOW);
        sees("c", PATIENCE);
        sees("d", NOW);
        follows("d");

        assertThat(next()).isEmpty();
    }

    /** Proves that one newcomer that does not come up holds up no other that has. */
    @Test
    void shouldTakeTheNewcomerThatHasCaughtUp() {
        sees("b", NOW);
        sees("c", PATIENCE);
        sees("d", NOW);
        sees("e", NOW);
        follows("d");
        follows("e");
        caughtUp.add(id("e"));

        assertThat(next()).contains(new Remove(id("c")));
    }

    /** Of four with a dead one three must agree; so the dead one goes first. */
    @Test
    void shouldRemoveTheDeadVoterBeforeTheNewcomerVotes() {
        sees("b", NOW);
        sees("c", PATIENCE);
        sees("d", NOW);
        follows("d");
        caughtUp.add(id("d"));

        assertThat(next()).contains(new Remove(id("c")));

        seats.removeIf(seat -> seat.id().equals(id("c")));
        assertThat(next()).contains(new Promote(id("d")));
    }

    @Test
    void shouldLetTheNewcomerVoteBeforeALivingVoterLeaves() {
        sees("b", NOW);
        sees("c", NOW);
        sees("d", NOW);
        leaving.add(id("c"));

        assertThat(next()).contains(new Add(id("d")));

        follows("d");
        caughtUp.add(id("d"));
        assertThat(next()).contains(new Promote(id("d")));

        seats.removeIf(seat -> seat.id().equals(id("d")));
        votes("d");
        assertThat(next()).contains(new Remove(id("c")));
    }

    /** A container that comes back with an empty disk: its old disk is gone for sure, so nobody waits for it. */
    @Test
    void shouldNotWaitForADiskThatAnotherOneTookThePlaceOf() {
        sees("b", NOW);
        VoterId emptied = new VoterId(PeerId.of("c"), 1_000);
        peers.add(new VoterPolicy.Peer(emptied, NOW, true, false, Location.UNKNOWN));

        assertThat(next()).contains(new Add(emptied));
    }

    @Test
    void shouldLetGoANewcomerThatWentAway() {
        sees("b", NOW);
        sees("c", PATIENCE);
        sees("d", VoterPolicy.NEWCOMER_PATIENCE);
        sees("e", NOW);
        follows("d");

        assertThat(next()).contains(new Remove(id("d")));
    }

    /** As one that was there until the rules were upgraded, which its release does not support. */
    @Test
    void shouldGiveNoVoteToANewcomerThatIsAway() {
        sees("b", NOW);
        sees("d", AWAY);
        follows("d");
        caughtUp.add(id("d"));
        seats.removeIf(seat -> seat.id().equals(id("c")));

        assertThat(next()).isEmpty();
    }

    /** Proves that one that lives and does not come up is not waited for without limit, where another can come. */
    @Test
    void shouldLetGoANewcomerThatIsLateForAnother() {
        sees("b", NOW);
        sees("c", PATIENCE);
        sees("d", NOW);
        follows("d");
        late.add(id("d"));

        assertThat(next()).isEmpty();

        sees("e", NOW);
        assertThat(next()).contains(new Remove(id("d")));
    }

    @Test
    void shouldLetGoANewcomerThatIsNotNeededAnyMore() {
        sees("b", NOW);
        sees("c", NOW);
        sees("d", NOW);
        follows("d");

        assertThat(next()).contains(new Remove(id("d")));
    }

    @Test
    void shouldChooseAnotherFailureZone() {
        sees("b", NOW, "west");
        sees("c", PATIENCE, "east");
        sees("d", NOW, "west");
        sees("e", NOW, "east");

        assertThat(next()).contains(new Add(id("e")));
    }

    @Test
    void shouldChooseAnEphemeralNodeOnlyWhereNobodyElseCan() {
        sees("b", NOW);
        sees("c", PATIENCE);
        peers.add(new VoterPolicy.Peer(id("d"), NOW, true, true, Location.UNKNOWN));

        assertThat(next()).contains(new Add(id("d")));

        sees("e", NOW);
        assertThat(next()).contains(new Add(id("e")));
    }

    @Test
    void shouldChooseASeedUnlessLabelsOrAnOperatorSayOtherwise() {
        sees("b", NOW, "north");
        sees("c", PATIENCE);
        sees("d", NOW, "north");
        sees("s", NOW, "north");
        seeds.add(id("s"));
        assertThat(next()).contains(new Add(id("s")));

        pins.put("s", "demote");
        assertThat(next()).contains(new Add(id("d")));

        pins.clear();
        pins.put("d", "promote");
        assertThat(next()).contains(new Add(id("d")));

        pins.clear();
        sees("t", NOW, "south");
        assertThat(next()).contains(new Add(id("t")));
    }

    @Test
    void shouldLetAClosingSeedKeepTheVoteThatTheSeedsNeedForTheirMajority() {
        sees("b", NOW);
        sees("c", NOW);
        sees("d", NOW);
        leaving.add(id("c"));
        seeds.addAll(List.of(id("a"), id("b"), id("c")));
        assertThat(next()).contains(new Add(id("d")));

        seeds.remove(id("b"));
        assertThat(next()).isEmpty();

        pins.put("d", "promote");
        assertThat(next()).contains(new Add(id("d")));

        pins.clear();
        peers.remove(0);
        sees("b", Duration.ofSeconds(1));
        assertThat(next()).as("the group cannot do without it").contains(new Add(id("d")));
    }

    @Test
    void shouldNotChooseANodeThatSaidThatItCannot() {
        sees("b", NOW);
        sees("c", PATIENCE);
        peers.add(new VoterPolicy.Peer(id("d"), NOW, false, false, Location.UNKNOWN));

        assertThat(next()).isEmpty();
    }

    @Test
    void shouldDoNothingBeforeTheLastStepIsConfirmed() {
        sees("b", NOW);
        sees("c", PATIENCE);
        sees("d", NOW);
        isConfirmed = false;

        assertThat(next()).isEmpty();
    }

    @Test
    void shouldNotGrowByOneOnly() {
        target = 5;
        sees("b", NOW);
        sees("c", NOW);
        sees("d", NOW);

        assertThat(next()).isEmpty();

        sees("e", NOW);
        assertThat(next()).contains(new Add(id("d")));
    }

    @Test
    void shouldGoOnFromAnEvenNumber() {
        target = 5;
        votes("d");
        sees("b", NOW);
        sees("c", NOW);
        sees("d", NOW);
        sees("e", NOW);

        assertThat(next()).contains(new Add(id("e")));
    }

    @Test
    void shouldPromoteWhomAnOperatorWants() {
        sees("b", NOW);
        sees("c", NOW);
        sees("d", NOW);
        sees("e", NOW);
        wanted.add(id("e"));

        assertThat(next()).contains(new Add(id("e")));

        follows("e");
        caughtUp.add(id("e"));
        assertThat(next()).contains(new Promote(id("e")));
    }

    /** Proves that a cut in the middle does not stop the writes for long where the voter that was replaced came back. */
    @Test
    void shouldRemoveOneOfFourThatLive() {
        votes("d");
        sees("b", NOW, "north");
        sees("c", NOW, "north");
        sees("d", NOW, "south");

        unchanged = PATIENCE.minusNanos(1);
        assertThat(next()).isEmpty();

        unchanged = PATIENCE;
        assertThat(next()).as("in whose zone others vote").contains(new Remove(id("c")));
    }

    @Test
    void shouldWaitForTheFourthWhereOneIsAway() {
        votes("d");
        sees("b", AWAY);
        sees("c", NOW);
        sees("d", NOW);
        unchanged = PATIENCE;

        assertThat(next()).isEmpty();
    }

    @Test
    void shouldLeaveFiveWhereAnOperatorMadeThem() {
        votes("d");
        votes("e");
        List.of("b", "c", "d", "e").forEach(name -> sees(name, NOW));
        unchanged = PATIENCE;

        assertThat(next()).isEmpty();
    }

    @Test
    void shouldNeverRemoveTheLeader() {
        leaving.add(id("a"));
        sees("b", NOW);
        sees("c", NOW);
        votes("d");
        sees("d", NOW);

        assertThat(next()).isEmpty();
    }

    @Test
    void shouldPreferNodesWithBackupsAsVotersLeadersAndSuccessors() {
        List.of("b", "c", "d", "e").forEach(name -> sees(name, NOW));
        withBackups.addAll(List.of(id("a"), id("c"), id("e")));

        assertThat(whileClosing("a")).isEqualTo(new ClosingPolicy.Step.HandOver(id("c")));
        assertThat(whileClosing("b")).isEqualTo(new ClosingPolicy.Step.Change(new Add(id("e"))));
        leaving.add(id("b"));
        assertThat(next()).contains(new Add(id("e")));
    }

    @Test
    void shouldNameABetterLeaderOnlyIfItHasBackupsAndNoCandidates() {
        List.of("b", "c", "d", "e").forEach(name -> sees(name, NOW));
        assertThat(VoterPolicy.leaderWithBackups(situation())).isEmpty();

        withBackups.addAll(List.of(id("c"), id("e")));
        assertThat(VoterPolicy.leaderWithBackups(situation())).contains(id("c"));
        inRollouts.add(PeerId.of("c"));
        assertThat(VoterPolicy.leaderWithBackups(situation())).contains(id("e"));
        withBackups.add(id("a"));
        assertThat(VoterPolicy.leaderWithBackups(situation())).isEmpty();
    }

    private ClosingPolicy.Step whileClosing(String name) {
        return new ClosingPolicy(target, Set.of(id(name)), Set.of(), Set.of(), Set.of(), Set.of()).next(situation());
    }

    private Optional<VoterChange> next() {
        return new VoterPolicy(target, PATIENCE, mayTakeHolders).next(situation());
    }

    private VoterPolicy.Situation situation() {
        Voters voters = new Voters(1, 1, seats, isConfirmed);
        return new VoterPolicy.Situation(
                id("a"),
                voters,
                unchanged,
                caughtUp,
                late,
                peers,
                leaving,
                wanted,
                inRollouts,
                new PinnedVoters.Pins(pins),
                new Location("", "north", ""),
                withBackups,
                seeds);
    }

    private void votes(String name) {
        seats.add(new Voters.Seat(id(name), true));
    }

    private void follows(String name) {
        seats.add(new Voters.Seat(id(name), false));
    }

    private void sees(String name, Duration absence) {
        sees(name, absence, "");
    }

    private void sees(String name, Duration absence, String zone) {
        peers.add(new VoterPolicy.Peer(id(name), absence, true, false, new Location("", zone, "")));
    }

    private static VoterId id(String name) {
        return new VoterId(PeerId.of(name), name.charAt(0));
    }
}
