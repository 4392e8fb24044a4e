package dev.confab.internal.health;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.raft.Ledger;
import dev.confab.internal.raft.VoterClocks;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What a leader reports of the voters' clocks, and of the log's time. */
public final class ClockProblems {

    private ClockProblems() {}

    public static Stream<String> of(Ledger leader, Instant logTime, Instant own) {
        Map<PeerId, Duration> wrong = leader.wrongClocks();
        Instant ofMajority = leader.leader().map(wrong::get).map(own::minus).orElse(own);
        return Stream.concat(
                wrong.entrySet().stream().map(voter -> wrongClock(voter.getKey(), voter.getValue())),
                logAhead(logTime, ofMajority).stream());
    }

    private static String wrongClock(PeerId voter, Duration offset) {
        return "the clock of voter " + voter + " is " + rounded(offset.abs())
                + (offset.isNegative() ? " behind" : " ahead of")
                + " the other voters' clocks; synchronize them, as with NTP";
    }

    private static Optional<String> logAhead(Instant logTime, Instant now) {
        return VoterClocks.isAhead(logTime, now)
                ? Optional.of(
                        "the log's time is ahead of the voters' clocks until " + logTime.truncatedTo(ChronoUnit.SECONDS)
                                + ", because a clock is or was wrong. Changes that were scheduled before then have taken effect. Until then no temporary value ends,"
                                + " no change can be scheduled for an earlier time, and a rollback must name a revision or a label instead of a time;"
                                + " a restart or restore does not end this")
                : Optional.empty();
    }

    /** Coarse, so that the text stays the same from one report to the next. */
    private static String rounded(Duration offset) {
        long minutes = offset.plusSeconds(30).toMinutes();
        if (minutes < 120) {
            return minutes + " min";
        }
        long hours = offset.plusMinutes(30).toHours();
        return hours < 48 ? hours + " h" : offset.plusHours(12).toDays() + " days";
    }
}
