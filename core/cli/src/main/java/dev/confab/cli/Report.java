package dev.confab.cli;

import dev.confab.cli.rollout.RolloutNotices;
import dev.confab.internal.api.message.WriteMessages.WriteView;
import dev.confab.internal.json.Json;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What came of a command. Immutable.
 *
 * @param text for people, with its line breaks
 * @param complaint for standard error: what is wrong or has to be known, and what to do, also with its line breaks
 * @param json for scripts: what {@link Json} takes; it has both
 */
public record Report(int exitCode, String text, String complaint, Map<String, ?> json) {

    /** All was said already. */
    public static final Report NOTHING = done("", Map.of());

    public static Report done(String text, Map<String, ?> json) {
        return new Report(ExitCode.DONE, text, "", json);
    }

    /** Adds them to the complaint, so that scripts find the text as it is without rollouts. */
    public Report with(RolloutNotices rollouts) {
        return with(rollouts.text(), rollouts.json());
    }

    /** Adds lines to the complaint, and members to the JSON. */
    public Report with(String lines, Map<String, ?> members) {
        Map<String, Object> all = new LinkedHashMap<>(json);
        all.putAll(members);
        return new Report(exitCode, text, complaint + lines, all);
    }

    /** What became of a write. */
    public static Report of(WriteView write) {
        Map<String, Object> json = Json.object("outcome", write.outcome(), "revision", write.revision());
        return switch (write.outcome()) {
            case "committed" -> done("committed as revision " + write.revision() + "\n", json);
            case "unchanged" -> done("unchanged: it is so already\n", json);
            default ->
                new Report(
                        ExitCode.REFUSED,
                        "",
                        "conflict: it was changed meanwhile, nothing was written; look again, then decide\n",
                        json);
        };
    }
}
