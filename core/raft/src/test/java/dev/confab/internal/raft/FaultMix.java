package dev.confab.internal.raft;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Which faults strike, how many in a round at most, and on how many voters of how many nodes. */
enum FaultMix {
    GENERAL(3, 3, 8, FaultMix.anything()),
    POWER(3, 3, 8, GroupFault.POWER_LOSS),
    ELECTIONS(3, 3, 8, GroupFault.RESIGN_IN_A_STORM),
    REPEATED_VOTES(
            3,
            3,
            8,
            GroupFault.REPEAT_VOTES,
            GroupFault.CUT_LEADER,
            GroupFault.KILL_LEADER,
            GroupFault.START,
            GroupFault.HEAL_LINKS),
    RETURNING_LEADERS(3, 3, 8, GroupFault.CUT_LEADER, GroupFault.HOLD_APPENDS, GroupFault.HEAL_LINKS),
    EMPTIED_LOGS(3, 3, 8, GroupFault.CUT_A_FOLLOWER, GroupFault.EMPTY_A_FOLLOWER, GroupFault.OTHERS_WITHOUT_THE_LEADER),
    LATE_FRAMES(3, 3, 8, GroupFault.LATE_FRAMES),
    COMPACTED_LOGS(3, 3, 1, GroupFault.RETURN_TO_A_COMPACTED_LOG),
    OLD_CONFIGURATIONS(3, 3, 8, GroupFault.OLD_CONFIGURE, GroupFault.CUT_LEADER, GroupFault.HEAL),
    STRANGERS(3, 3, 8, GroupFault.STRANGER_JOINS, GroupFault.STRANGER_SENDS_AWAY, GroupFault.STRANGER_STANDS),
    SINGLE_LINKS(
            3, 3, 8, GroupFault.CUT_LINK, GroupFault.CUT_LINK_IN_SILENCE, GroupFault.HEAL, GroupFault.STRANGER_STANDS),
    LOST_ANSWERS(3, 3, 2, GroupFault.LOSE_THE_ANSWERS_TO_A_WRITE),
    LONG_ABSENCES(3, 3, 1, GroupFault.RETURN_EMPTY_AFTER_SECONDS),
    POISON(5, 5, 8, GroupFault.POISON_ONE, GroupFault.CUT_LEADER, GroupFault.HEAL),
    OVERLAPPING_CHANGES(3, 5, 4, GroupFault.CHANGE_TWO_AT_ONCE),
    CHANGES_AND_POWER(3, 5, 4, GroupFault.LOSE_POWER_AMID_A_CHANGE),
    FORGOTTEN_VOTERS(3, 3, 4, GroupFault.FORGET_VOTERS),
    LOST_DISKS(3, 5, 8, GroupFault.LOSE_A_DISK, GroupFault.CHANGE_VOTERS, GroupFault.KILL_LEADER, GroupFault.START),
    /** Three of five nodes vote at first, and others later. Changes come often, or few would be struck. */
    CHANGES(
            3,
            5,
            12,
            GroupFault.CHANGE_VOTERS,
            GroupFault.CHANGE_VOTERS,
            GroupFault.CHANGE_VOTERS,
            GroupFault.CHANGE_TWO_AT_ONCE,
            GroupFault.TELL_WHO_VOTES,
            GroupFault.TELL_WHO_VOTES,
            GroupFault.LOSE_POWER_AMID_A_CHANGE,
            GroupFault.LOSE_A_DISK,
            GroupFault.FORGET_VOTERS,
            GroupFault.STRANGER_JOINS,
            GroupFault.STRANGER_SENDS_AWAY,
            GroupFault.CUT_LEADER,
            GroupFault.CUT_ONE,
            GroupFault.CUT_LINK,
            GroupFault.MUTE_LEADER,
            GroupFault.LOSE_ANSWERS,
            GroupFault.HOLD_ANYTHING,
            GroupFault.LATE_FRAMES,
            GroupFault.HEAL,
            GroupFault.KILL_ONE,
            GroupFault.KILL_LEADER,
            GroupFault.START,
            GroupFault.POWER_LOSS_OF_WHOLE_DISKS);

    final int founders;
    final int nodes;
    final int strikesMax;
    final List<GroupFault> strikes;

    FaultMix(int founders, int nodes, int strikesMax, GroupFault... strikes) {
        this.founders = founders;
        this.nodes = nodes;
        this.strikesMax = strikesMax;
        this.strikes = List.of(strikes);
    }

    /** Whether each round begins with a new group: the engine's defects with the first entries of a log are there only. */
    boolean isFresh() {
        return this == LATE_FRAMES || this == COMPACTED_LOGS;
    }

    /** All but those that take long, and those for which more nodes than voters are needed. */
    private static GroupFault[] anything() {
        Set<GroupFault> left = EnumSet.of(
                GroupFault.CUT_LINK_IN_SILENCE,
                GroupFault.RETURN_TO_A_COMPACTED_LOG,
                GroupFault.RETURN_EMPTY_AFTER_SECONDS,
                GroupFault.CHANGE_VOTERS,
                GroupFault.TELL_WHO_VOTES,
                GroupFault.CHANGE_TWO_AT_ONCE,
                GroupFault.LOSE_POWER_AMID_A_CHANGE,
                GroupFault.LOSE_A_DISK,
                GroupFault.FORGET_VOTERS,
                GroupFault.POWER_LOSS_OF_WHOLE_DISKS);
        return EnumSet.complementOf(EnumSet.copyOf(left)).toArray(GroupFault[]::new);
    }
}
