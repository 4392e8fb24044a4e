package dev.confab.cli;

import dev.confab.internal.api.Problem;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a change would do, and what is against it. */
final class DryRunReport {
    private DryRunReport() {}

    /** What the write would fail with; the voters check rights first. */
    static Optional<Problem> refusal(JsonObject dryRun) {
        return dryRun.findObject("denial")
                .or(() -> dryRun.findObject("refusal"))
                .map(Problem::read);
    }

    static Report of(JsonObject dryRun) {
        return of(dryRun, "", Map.of());
    }

    /** As the other, with more lines if it is accepted, and more members. */
    static Report of(JsonObject dryRun, String lines, Map<String, ?> members) {
        List<Diff> differences = Diff.all(dryRun);
        Optional<Problem> refusal = refusal(dryRun);
        Report report = new Report(
                        refusal.isEmpty() ? ExitCode.DONE : ExitCode.REFUSED,
                        Diff.text(differences) + (refusal.isEmpty() ? lines : ""),
                        refusal.map(failure -> Failure.text(failure) + "\n").orElse(""),
                        Json.object(
                                "accepted",
                                refusal.isEmpty(),
                                "changes",
                                Diff.json(differences),
                                "refusal",
                                refusal.map(Failure::message)))
                .with("", members);
        return (refusal.isEmpty() && dryRun.is("mayBeDenied")
                        ? report.with(
                                "your grants were not checked, so the write may still be denied; confab access whoami lists them\n",
                                Json.object("mayBeDenied", true))
                        : report)
                .with(RolloutNotices.ofDryRun(dryRun));
    }
}
