package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.rollout.RolloutStatus;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;

@Command(
        description = "Lists rollouts: changes that a few nodes or requests get first. Starts and steers them.",
        subcommands = {
            RolloutStartCommand.class,
            RolloutShowCommand.class,
            RolloutControlCommand.Pause.class,
            RolloutControlCommand.Resume.class,
            RolloutControlCommand.Advance.class,
            RolloutControlCommand.Promote.class,
            RolloutControlCommand.Abort.class
        },
        footer = {"", "Example:", "  confab rollout"})
final class RolloutCommand extends ClusterCommand {

    @Override
    Report run(Confab confab) {
        Table table = new Table("ID", "NAMESPACES", "PROGRESS", "AUDIENCE", "AUTHOR", "REASON", "NOTE");
        List<RolloutStatus> all = confab.rollouts();
        all.forEach(each -> table.row(
                each.id(),
                String.join(", ", each.namespaces()),
                each.progress(),
                each.audience(),
                each.author(),
                each.reason(),
                each.note()));
        return Report.done(
                table.toString(),
                Json.object("rollouts", all.stream().map(RolloutCommand::json).toList()));
    }

    static Map<String, Object> json(RolloutStatus rollout) {
        Map<String, Object> changes = new TreeMap<>();
        rollout.changes()
                .forEach((namespace, comparison) -> changes.put(namespace, Differences.json(List.of(comparison))));
        return Json.object(
                "id",
                rollout.id(),
                "phase",
                rollout.phase(),
                "step",
                rollout.step(),
                "steps",
                rollout.steps(),
                "audience",
                rollout.audience().isForRequests() ? "requests" : "nodes",
                "labels",
                rollout.audience().labels(),
                "observationMillis",
                rollout.observation().toMillis(),
                "started",
                rollout.started(),
                "namespaces",
                rollout.namespaces(),
                "author",
                rollout.author(),
                "reason",
                rollout.reason(),
                "revision",
                rollout.revision(),
                "note",
                rollout.note(),
                "changes",
                changes,
                "nodes",
                rollout.nodes());
    }
}
