package dev.confab.cli;

import dev.confab.Confab;
import java.util.List;
import picocli.CommandLine.Command;

@Command(
        name = "denials",
        description = "Lists what the leader has denied, or would have, and the grants that would allow it.",
        footer = {"", "Example:", "  confab access denials"})
final class AccessDenialsCommand extends ClusterCommand {

    @Override
    Report run(Confab confab) {
        List<DenialRow> rows = DenialRow.askLeader(confab.access());
        return Report.done(DenialRow.text(rows), Json.object("denials", DenialRow.json(rows)))
                .with(DenialRow.SINCE + "\n", Json.object());
    }
}
