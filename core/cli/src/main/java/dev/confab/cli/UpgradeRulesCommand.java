package dev.confab.cli;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.internal.json.Json;
import picocli.CommandLine.Command;

@Command(
        description = {
            "Raises the cluster's protocol version. This cannot be undone.",
            "Older releases can then no longer vote: run it once every node has the new release and none will go back."
        },
        footer = {"", "Example:", "  confab upgrade-rules"})
final class UpgradeRulesCommand extends AdminCommand {

    @Override
    Report run(Confab confab, Author author) {
        await(author.upgradeRules());
        return Report.done("done\n", Json.object("upgraded", true));
    }
}
