package dev.confab.internal.checks;

import dev.confab.internal.findings.Code;
import dev.confab.internal.raft.VoterClocks;
import dev.confab.internal.state.Command;
import dev.confab.internal.state.Operation;
import dev.confab.internal.state.State;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * What a write must know if a wrong clock has moved the log's time ahead. Voters decide by that time, so the node that writes compares it
 * with its own clock.
 */
public final class LogTimeChecks implements Check {

    @Override
    public Reach reach(State state, Command command, Instant now) {
        return Reach.warnsIf(warning(state, command, now).isPresent());
    }

    @Override
    public List<Found> find(Trial trial) {
        return Found.warnings(Code.LOG_TIME, warning(trial.before(), trial.command(), trial.now()).stream());
    }

    /** Refuses a schedule that is already due by the log's time, but over a minute ahead of this node's clock. */
    public static Optional<RuntimeException> refusal(State state, Command command, Instant now) {
        return command instanceof Command.Schedule schedule
                        && VoterClocks.isAhead(schedule.due(), now)
                        && !schedule.due().isAfter(state.time())
                ? Optional.of(
                        new IllegalStateException(
                                "a change for " + schedule.due() + " would take effect at once, since "
                                        + cause(state.time(), now)
                                        + "; nothing was written. Write it without a time when it is due, or choose a time after the log's"))
                : Optional.empty();
    }

    static Optional<String> warning(State state, Command command, Instant now) {
        boolean beginsLater =
                command instanceof Command.Schedule schedule && schedule.due().isAfter(state.time());
        if (beginsLater || !VoterClocks.isAhead(state.time(), now)) {
            return Optional.empty();
        }
        return Edits.operations(command).stream()
                .flatMap(operation -> operation instanceof Operation.Put put
                        ? Stream.ofNullable(put.expiresAfter())
                        : Stream.<Duration>empty())
                .min(Comparator.naturalOrder())
                .map(
                        time -> "the temporary value stays until "
                                + seconds(state.time().plus(time)) + ", since " + cause(state.time(), now)
                                + "; unless this clock is the wrong one, put the previous value back or remove the key yourself");
    }

    /**
     * Returns the revision at that time. Commits that are dated ahead may have been made before or after it, so a time that only such
     * commits follow is refused.
     *
     * @param history gives the last revision that is dated at or before a time
     * @throws IllegalStateException if the revision is not known for that reason
     */
    public static long revisionAt(Instant logTime, Instant time, Instant now, ToLongFunction<Instant> history) {
        long revision = history.applyAsLong(time);
        if (VoterClocks.isAhead(logTime, now)
                && !VoterClocks.isAhead(time, now)
                && revision == history.applyAsLong(now.plus(VoterClocks.TOLERANCE))) {
            throw new IllegalStateException("it is not known which commits after revision " + revision
                    + " were made before " + seconds(time) + ", since " + cause(logTime, now)
                    + "; look at the history, and name a revision or a label instead of a time");
        }
        return revision;
    }

    private static String cause(Instant logTime, Instant now) {
        return "the log's time is " + seconds(logTime) + " already, while this node's clock shows " + seconds(now);
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
