package dev.confab.cli;

import dev.confab.Author;
import dev.confab.internal.json.Json;
import dev.confab.internal.json.Members;
import picocli.CommandLine.Command;

@Command(
        description = {
            "Raises the cluster's protocol version. This cannot be undone.",
            "Releases that lack it can then no longer vote."
        },
        footer = "  confab upgrade-rules")
final class UpgradeRulesCommand extends AdminCommand {

    @Override
    Members change(Author author) {
        await(author.upgradeRules());
        return Json.object("upgraded", true);
    }
}
