package dev.confab.internal.raft;

import dev.confab.internal.raft.guard.EngineDefect;
import java.nio.file.Path;
import java.util.Set;

/** A row of the catch table: guards that are left out, and the mix of faults that shows it. */
enum CatchRow {
    DURABILITY(FaultMix.POWER, EngineDefect.ACKNOWLEDGED_BEFORE_DURABLE),
    STALE_LEADERS(FaultMix.RETURNING_LEADERS, EngineDefect.LEADER_OF_AN_OLDER_TERM_STAYS),
    VOTES(FaultMix.ELECTIONS, EngineDefect.TWO_VOTES_IN_A_TERM),
    MATCHING(FaultMix.COMPACTED_LOGS, EngineDefect.COMMIT_BEYOND_WHAT_MATCHED),
    REPEATED_VOTES(FaultMix.REPEATED_VOTES, EngineDefect.REPEATED_VOTE_REFUSED),
    KNOWLEDGE(FaultMix.EMPTIED_LOGS, EngineDefect.VOTE_FOR_ONE_WHO_KNOWS_LESS),
    LATE_FRAMES(FaultMix.LATE_FRAMES, EngineDefect.LATE_FRAME_CUTS_THE_LOG),
    CONFIGURATIONS(FaultMix.OLD_CONFIGURATIONS, EngineDefect.OLDER_CONFIGURATION_APPLIED),
    MEMBERSHIP(FaultMix.STRANGERS, EngineDefect.VOTERS_CHANGE_UNASKED),
    STICKINESS(FaultMix.SINGLE_LINKS, EngineDefect.LIVE_LEADER_DEPOSED),
    HANGING(FaultMix.LOST_ANSWERS, EngineDefect.HANGING_ENTRY),
    BACK_OFF(FaultMix.LONG_ABSENCES, EngineDefect.LONG_BACK_OFF),
    POISON(FaultMix.POISON, EngineDefect.POISONED_VOTER_REVIVED),
    UNASKED_CHANGES(FaultMix.CHANGES, EngineDefect.VOTERS_CHANGE_UNASKED),
    OVERLAPS(FaultMix.OVERLAPPING_CHANGES, EngineDefect.CHANGES_OVERLAP),
    UNWRITTEN_VOTERS(FaultMix.CHANGES_AND_POWER, EngineDefect.VOTERS_NOT_WRITTEN_DOWN),
    /** The leader tells again whom it missed for a moment, and would hide it. */
    UNTOLD_VOTERS(FaultMix.FORGOTTEN_VOTERS, EngineDefect.ENTRIES_BEFORE_THE_VOTERS, EngineDefect.LONG_BACK_OFF),
    LOST_DISKS(FaultMix.LOST_DISKS, EngineDefect.ANOTHER_DISK_ANSWERS),
    REMOVED_VOTERS(FaultMix.CHANGES, EngineDefect.REMOVED_VOTER_STANDS),
    CUT_LOGS(FaultMix.CHANGES, EngineDefect.MEMBER_WITHOUT_VOTE_CUTS_ITS_LOG),
    FORGOTTEN_MEMBERS(FaultMix.CHANGES, EngineDefect.MEMBER_FORGOTTEN);

    final FaultMix mix;
    final Set<EngineDefect> leftOut;

    CatchRow(FaultMix mix, EngineDefect... leftOut) {
        this.mix = mix;
        this.leftOut = Set.of(leftOut);
    }

    FaultRounds.Result without(Path home, long seed, int roundsMax) {
        return new FaultRounds(home, mix, seed, leftOut).run(roundsMax);
    }

    FaultRounds.Result with(Path home, long seed, int rounds) {
        return new FaultRounds(home, mix, seed, Set.of()).run(rounds);
    }
}
