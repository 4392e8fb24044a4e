package dev.confab.cli;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.internal.json.Json;
import picocli.CommandLine.Command;

@Command(
        description = "Lets the voters use what their new release adds. An older release cannot vote any more then.",
        footer = {"", "Example:", "  confab upgrade-rules"})
final class UpgradeRulesCommand extends AdminCommand {

    @Override
    Report run(Confab confab, Author author) {
        await(author.upgradeRules());
        return Report.done("done\n", Json.object("upgraded", true));
    }
}
