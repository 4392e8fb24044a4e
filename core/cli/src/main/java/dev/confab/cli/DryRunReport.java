package dev.confab.cli;

import dev.confab.DryRun;
import dev.confab.history.Comparison;
import java.util.Collection;
import java.util.Optional;

/** What a change would do, and what is against it. */
final class DryRunReport {

    private DryRunReport() {}

    static Report of(DryRun dryRun, Collection<Comparison> differences) {
        Optional<String> refusal = dryRun.failure().map(Failure::message);
        return new Report(
                dryRun.isAccepted() ? ExitCode.DONE : ExitCode.REFUSED,
                Differences.text(differences),
                dryRun.failure().map(failure -> Failure.text(failure) + "\n").orElse(""),
                Json.object(
                        "accepted", dryRun.isAccepted(), "changes", Differences.json(differences), "refusal", refusal));
    }
}
