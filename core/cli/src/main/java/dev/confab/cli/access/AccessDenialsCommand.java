package dev.confab.cli.access;

import dev.confab.cli.Report;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.json.Json;
import picocli.CommandLine.Command;

@Command(
        name = "denials",
        description = "Lists what the leader has denied, or would have, and the grants that would allow it.",
        footer = "  confab access denials")
final class AccessDenialsCommand extends PermissionCommand {

    @Override
    protected Report run(ClusterClient cluster) {
        DenialReport denials = DenialReport.ask(cluster, any -> true);
        return Report.done(denials.text(), denials.json()).with(DenialReport.SINCE + "\n", Json.object());
    }
}
