package dev.confab.internal.raft;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.raft.engine.RaftRequestType;
import io.atomix.cluster.MemberId;
import io.atomix.protocols.raft.cluster.RaftMember;
import io.atomix.protocols.raft.cluster.impl.DefaultRaftMember;
import io.atomix.protocols.raft.protocol.JoinRequest;
import io.atomix.protocols.raft.protocol.LeaveRequest;
import io.atomix.protocols.raft.protocol.VoteRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One fault, done to a running group; the seed says to whom. */
enum GroupFault {
    CUT_LEADER(scenario -> scenario.isolate(scenario.leader())),
    CUT_ONE(scenario -> scenario.isolate(scenario.any())),
    /** The others are all there and linked. */
    OTHERS_WITHOUT_THE_LEADER(scenario -> {
        PeerId leader = scenario.leader();
        scenario.group.network.heal();
        scenario.isolate(leader);
        scenario.group.startAll();
    }),
    CUT_A_FOLLOWER(scenario -> scenario.isolate(scenario.anyBut(scenario.leader()))),
    CUT_LINK(scenario -> {
        PeerId one = scenario.any();
        scenario.group.network.cut(scenario.group.address(one), scenario.group.address(scenario.anyBut(one)));
    }),
    CUT_LINK_IN_SILENCE(FaultScenario::cutLinkInSilence),
    /** The leader hears and is not heard. */
    MUTE_LEADER(scenario -> {
        PeerId leader = scenario.leader();
        scenario.others(leader).forEach(other -> scenario.group.networkFaults.close(leader, other));
    }),
    SILENCE_THE_LEADER(scenario -> scenario.silence(scenario.leader())),
    CLOSE_ONE_WAY(scenario -> {
        PeerId one = scenario.any();
        scenario.group.networkFaults.close(one, scenario.anyBut(one));
    }),
    LOSE_ANSWERS(scenario -> {
        PeerId one = scenario.any();
        scenario.group.networkFaults.loseAnswers(one, scenario.anyBut(one));
    }),
    HOLD_VOTES(scenario -> scenario.group.networkFaults.hold(RaftRequestType.VOTE, 0.5)),
    HOLD_APPENDS(scenario -> scenario.group.networkFaults.hold(RaftRequestType.APPEND, 0.8)),
    HOLD_ANYTHING(scenario ->
            Stream.of(RaftRequestType.values()).forEach(kind -> scenario.group.networkFaults.hold(kind, 0.2))),
    RESIGN_IN_A_STORM(FaultScenario::resignInAStorm),
    REPEAT_VOTES(scenario -> scenario.group.networkFaults.repeat(RaftRequestType.VOTE)),
    LATE_FRAMES(scenario -> scenario.group.running().forEach(each -> {
        each.transport().release(EnumSet.allOf(RaftRequestType.class), scenario.random, FaultScenario.DEADLINE);
        each.transport().repeat(scenario.random, 8, FaultScenario.DEADLINE);
    })),
    LATE_VOTES(FaultScenario::releaseVotes),
    /** Ends the cuts and not what the networkFaults does beside them. */
    HEAL_LINKS(scenario -> scenario.group.network.heal()),
    HEAL(scenario -> scenario.group.heal()),
    KILL_ONE(scenario -> scenario.group.kill(scenario.any())),
    KILL_LEADER(scenario -> scenario.group.kill(scenario.leader())),
    START(scenario -> scenario.group.startAll()),
    EMPTY_A_LOG(scenario -> scenario.toDamage(scenario.any()).ifPresent(scenario::emptyLog)),
    EMPTY_A_FOLLOWER(
            scenario -> scenario.toDamage(scenario.anyBut(scenario.leader())).ifPresent(scenario::emptyLog)),
    DAMAGE_A_TAIL(scenario -> scenario.toDamage(scenario.any()).ifPresent(scenario::damageTail)),
    POWER_LOSS(scenario -> {
        scenario.group.powerLoss(scenario.random);
        scenario.group.startAll();
    }),
    /** Voters that do not know what they promised may need to ask one whose disk is gone. */
    POWER_LOSS_OF_WHOLE_DISKS(scenario -> {
        if (scenario.isWhole()) {
            scenario.group.powerLoss(scenario.random);
            scenario.group.startAll();
        }
    }),
    COMPACT(scenario -> scenario.group.running().forEach(each -> ForcedCompaction.start(each.ledger()))),
    /** Those that follow start again, and what was committed is not applied yet. */
    REPLAY_SLOWLY(scenario -> {
        PeerId leader = scenario.leader();
        scenario.group.replay().stop();
        scenario.others(leader).forEach(scenario.group::kill);
        scenario.others(leader).forEach(scenario.group::start);
    }),
    ELECT_WITHOUT_THE_SILENCED(FaultScenario::electWithoutTheSilenced),
    LOSE_THE_ANSWERS_TO_A_WRITE(FaultScenario::loseTheAnswersToAWrite),
    RETURN_EMPTY_AFTER_SECONDS(FaultScenario::returnEmptyAfterSeconds),
    RETURN_TO_A_COMPACTED_LOG(FaultScenario::returnToACompactedLog),
    POISON_ONE(scenario -> scenario.poison(scenario.any())),
    STRANGER_STANDS(scenario ->
            scenario.stranger(scenario.leader(), new VoteRequest(term(scenario) + 9, "x", 1 << 30, 1 << 30))),
    STRANGER_JOINS(scenario -> scenario.stranger(scenario.leader(), new JoinRequest(member("x")))),
    STRANGER_SENDS_AWAY(scenario -> scenario.stranger(
            scenario.leader(),
            new LeaveRequest(member(scenario.anyBut(scenario.leader()).name())))),
    /** A leader of an older term had two of the voters in mind. */
    OLD_CONFIGURE(FaultScenario::configureFromThePast),
    CHANGE_VOTERS(scenario -> scenario.changes.some()),
    TELL_WHO_VOTES(scenario -> scenario.changes.tellOne()),
    CHANGE_TWO_AT_ONCE(scenario -> scenario.changes.two()),
    /** Those who were just told who votes now have not heard yet that it is committed. */
    LOSE_POWER_AMID_A_CHANGE(scenario -> {
        scenario.changes.one();
        scenario.writer.write(Duration.ofMillis(scenario.random.nextInt(40)));
        POWER_LOSS_OF_WHOLE_DISKS.strike(scenario);
    }),
    LOSE_A_DISK(FaultScenario::loseADisk),
    FORGET_VOTERS(FaultScenario::forgetVoters);

    private final Consumer<FaultScenario> what;

    GroupFault(Consumer<FaultScenario> what) {
        this.what = what;
    }

    void strike(FaultScenario scenario) {
        what.accept(scenario);
    }

    private static long term(FaultScenario scenario) {
        return scenario.group.running().stream()
                .mapToLong(each -> each.ledger().term())
                .max()
                .orElse(0);
    }

    static RaftMember member(String name) {
        return new DefaultRaftMember(MemberId.from(name), RaftMember.Type.ACTIVE, Instant.EPOCH);
    }
}
