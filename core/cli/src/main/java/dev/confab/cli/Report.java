package dev.confab.cli;

import dev.confab.cli.rollout.RolloutNotices;
import dev.confab.internal.api.message.WriteMessages.WriteView;
import dev.confab.internal.json.Json;
import dev.confab.internal.text.Escapes;
import dev.confab.model.Finding;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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

    /** Adds lines to the complaint, and members to the JSON; warnings and findings join those that it has. */
    public Report with(String lines, Map<String, ?> members) {
        Map<String, Object> all = new LinkedHashMap<>(json);
        members.forEach((name, value) -> all.put(
                name,
                (name.equals("warnings") || name.equals("findings"))
                                && all.get(name) instanceof List<?> earlier
                                && value instanceof List<?> later
                        ? Stream.concat(earlier.stream(), later.stream())
                                .distinct()
                                .toList()
                        : value));
        return new Report(exitCode, text, complaint + lines, all);
    }

    /** Adds them to the complaint and the JSON, if there are any. */
    public Report withWarnings(List<String> warnings) {
        String lines = Escapes.lines(warnings.stream().map(warning -> "warning: " + warning));
        return warnings.isEmpty() ? this : with(lines, Json.object("warnings", warnings));
    }

    /** Adds them to the JSON, if there are any. The text has them as warnings, or as the refusal. */
    public Report withFindings(List<Finding> findings) {
        return findings.isEmpty() ? this : with("", Json.object("findings", findings));
    }

    /** Adds the warnings of that write, and that it is backed up. */
    public Report withNoticesOf(WriteView write) {
        return (write.backedUp() ? with("the change is backed up\n", Json.object("backedUp", true)) : this)
                .withWarnings(write.warnings())
                .withFindings(write.findings());
    }

    /** What became of a write. */
    public static Report of(WriteView write) {
        Map<String, Object> json = Json.object("outcome", write.outcome(), "revision", write.revision());
        return switch (write.outcome()) {
            case "committed" ->
                done("committed as revision " + write.revision() + "\n", json).withNoticesOf(write);
            case "unchanged" ->
                done(write.warnings().isEmpty() ? "unchanged: it is so already\n" : "unchanged\n", json)
                        .withNoticesOf(write);
            default ->
                new Report(
                        ExitCode.REFUSED,
                        "",
                        "conflict: it was changed meanwhile, nothing was written; look again, then decide\n",
                        json);
        };
    }
}
