package dev.confab.cli;

import dev.confab.internal.json.Json;
import dev.confab.internal.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import picocli.CommandLine.Command;

@Command(
        description = "Lists what the cluster will change by itself: ends of temporary values, scheduled changes.",
        subcommands = CancelCommand.class,
        footer = {"", "Example:", "  confab pending"})
final class PendingCommand extends ClusterCommand {

    @Override
    Report run(ClusterClient cluster) {
        Table table = new Table("ID", "DUE", "AUTHOR", "REASON", "CHANGE");
        List<Map<String, Object>> rows = new ArrayList<>();
        for (JsonObject pending : cluster.pending()) {
            Secrets secrets = Secrets.of(pending.is("sealed"));
            table.row(
                    pending.text("id"),
                    pending.text("due"),
                    pending.text("author"),
                    pending.text("reason"),
                    String.join(", ", changes(pending, secrets::shown)));
            Map<String, Object> json = pending.select("id", "due", "revision", "author", "node", "reason");
            json.put("changes", changes(pending, secrets::inJson));
            rows.add(json);
        }
        return Report.done(table.toString(), Json.object("pending", rows));
    }

    private static List<String> changes(JsonObject pending, BinaryOperator<String> mask) {
        return pending.has("changes")
                ? pending.texts("changes")
                : List.of(pending.findText("restores")
                        .map(value -> "back to " + mask.apply(pending.text("key"), value))
                        .orElse("remove"));
    }
}
