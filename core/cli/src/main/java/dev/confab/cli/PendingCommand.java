package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.model.Pending;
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
    Report run(Confab confab) {
        Table table = new Table("ID", "DUE", "AUTHOR", "REASON", "CHANGE");
        List<Map<String, Object>> all = confab.pending().stream()
                .map(pending -> row(table, pending, secrets(confab, pending)))
                .toList();
        return Report.done(table.toString(), Json.object("pending", all));
    }

    private static Secrets secrets(Confab confab, Pending pending) {
        return pending instanceof Pending.Expiry expiry ? Secrets.of(confab, expiry.namespace()) : Secrets.GUESSED;
    }

    private static Map<String, Object> row(Table table, Pending pending, Secrets secrets) {
        String shown = String.join(", ", changes(pending, secrets::shown));
        table.row(pending.id(), pending.due(), pending.author(), pending.reason(), shown);
        return Json.object(
                "id", pending.id(),
                "due", pending.due(),
                "revision", pending.revision(),
                "author", pending.author(),
                "node", pending.node(),
                "reason", pending.reason(),
                "changes", changes(pending, secrets::inJson));
    }

    private static List<String> changes(Pending pending, BinaryOperator<String> mask) {
        if (pending instanceof Pending.Scheduled scheduled) {
            return scheduled.changes();
        }
        Pending.Expiry expiry = (Pending.Expiry) pending;
        return List.of(expiry.beneath()
                .map(value -> "back to " + mask.apply(expiry.key(), value))
                .orElse("remove"));
    }
}
