package dev.confab.cli;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.internal.json.Json;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
        name = "denials",
        description = "Lists what the leader has denied, or would have, and the grants that would allow it.",
        footer = {"", "Example:", "  confab access denials"})
final class AccessDenialsCommand extends MemberCommand {

    @Override
    Report run(Confab confab, Author author) {
        List<DenialRow> rows = DenialRow.askLeader(confab.access());
        return Report.done(DenialRow.text(rows), Json.object("denials", DenialRow.json(rows)))
                .with(DenialRow.SINCE + "\n", Json.object());
    }
}
