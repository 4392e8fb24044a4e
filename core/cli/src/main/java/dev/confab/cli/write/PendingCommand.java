package dev.confab.cli.write;

import dev.confab.cli.ClusterCommand;
import dev.confab.cli.Report;
import dev.confab.cli.Secrets;
import dev.confab.cli.Table;
import dev.confab.cli.client.ClusterClient;
import dev.confab.internal.api.message.ValueMessages.PendingView;
import dev.confab.internal.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import picocli.CommandLine.Command;

@Command(
        description = "Lists scheduled changes and temporary values.",
        subcommands = CancelCommand.class,
        footer = "  confab pending")
public final class PendingCommand extends ClusterCommand {

    @Override
    protected Report run(ClusterClient cluster) {
        Table table = new Table("ID", "DUE", "AUTHOR", "REASON", "CHANGE");
        List<Map<String, Object>> rows = new ArrayList<>();
        for (PendingView pending : cluster.pending()) {
            Secrets secrets = Secrets.of(pending.sealed());
            table.row(
                    pending.id(),
                    pending.due(),
                    pending.author(),
                    pending.reason(),
                    String.join(", ", changes(pending, secrets::shown)));
            rows.add(Json.object("id", pending.id(), "due", pending.due(), "revision", pending.revision())
                    .with("author", pending.author())
                    .with("node", pending.node())
                    .with("reason", pending.reason())
                    .with("changes", changes(pending, secrets::inJson)));
        }
        return Report.done(table.toString(), Json.object("pending", rows));
    }

    private static List<String> changes(PendingView pending, BinaryOperator<String> mask) {
        return pending.changes().isPresent()
                ? pending.changes().get()
                : List.of(pending.restores()
                        .map(value -> "back to " + mask.apply(pending.key().orElseThrow(), value))
                        .orElse("remove"));
    }
}
