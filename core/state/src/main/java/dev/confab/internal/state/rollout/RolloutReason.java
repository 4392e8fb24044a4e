package dev.confab.internal.state.rollout;

import dev.confab.internal.state.Cause;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes and reads the reason of a rollout's commit, as in {@code OPS-1; rollout r5 aborted, step 1 of 2 (1 node); by bob: INC-9}. Its last
 * part is the rollout's note. Voters of two releases must write the same, so never reword it. Pure.
 */
public final class RolloutReason {

    private static final String SEPARATOR = "; ";

    /** The groups are all before the note, its first clause, and the colon after that. The leader may have named the note's source first. */
    private static final Pattern STOP = Pattern.compile("(?s)(rollout r\\d\\S* (?:aborted|paused), [^;]*; )"
            + "(?:\\[from [^]]*] )?((?:too little evidence: )?.*?)(: |\\z)");

    private static final String BY = "by ";

    private RolloutReason() {}

    static String of(RolloutRecord rollout) {
        return Stream.of(
                        rollout.cause().reason(),
                        "rollout " + rollout.id() + " " + rollout.summary(),
                        rollout.progress().note())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(SEPARATOR));
    }

    /** Returns the note of a decision that the leader has not made. */
    static String noteOf(Cause cause) {
        return BY + cause.author() + (cause.reason().isEmpty() ? "" : ": " + cause.reason());
    }

    /** Returns the reason of the commit that stored that record, without its note. */
    public static String withoutNote(String reason, RolloutRecord rollout) {
        String note = rollout.progress().note();
        return note.isEmpty() ? reason : reason.replace(SEPARATOR + note, "");
    }

    /**
     * Replaces the words with which an application has caused an abort or a pause, since they may quote any value.
     *
     * @param isByNode whether a node is the commit's author. An application that closes aborts a rollout as a person would
     */
    public static String withoutWordsOfApplication(String reason, boolean isByNode, String replacement) {
        Matcher stop = STOP.matcher(reason);
        // The rollout's own reason may quote an earlier abort.
        for (int from = 0; stop.find(from); from = stop.end(1)) {
            if (isByNode || !stop.group(2).startsWith(BY)) {
                return reason.substring(0, stop.end(1))
                        + stop.group(2)
                        + (stop.group(3).isEmpty() ? "" : ": " + replacement);
            }
        }
        return reason;
    }
}
