package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.internal.text.Escapes;
import dev.confab.rollout.Evidence;
import dev.confab.rollout.RolloutStatus;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "show",
        description = "Shows the candidates of a rollout, its step, and why each node has them or not.",
        footer = {"", "Example:", "  confab rollout show r42"})
final class RolloutShowCommand extends ClusterCommand {

    @Parameters(paramLabel = "ID", description = "As rollout lists it.")
    private String id = "";

    @Override
    Report run(Confab confab) {
        Evidence evidence = await(confab.rollout(id).evidence());
        RolloutStatus rollout = confab.rollout(id).status();
        Map<String, String> findings = findings(evidence);
        Table table = new Table("NODE", "HAS IT", "STATE");
        findings.forEach((node, finding) -> table.row(node, "yes", finding));
        rollout.otherNodes().forEach((node, why) -> table.row(node, "no", why));
        Map<String, Object> json = RolloutCommand.json(rollout);
        Map<String, Long> wellMillis = new TreeMap<>();
        evidence.well().forEach((node, time) -> wellMillis.put(node, time.toMillis()));
        json.put(
                "evidence",
                Json.object(
                        "wellMillis",
                        wellMillis,
                        "unwell",
                        evidence.unwell(),
                        "pending",
                        evidence.pending(),
                        "silent",
                        evidence.silent()));
        json.put("otherNodes", rollout.otherNodes());
        return Report.done(
                Escapes.line(rollout.toString()) + "\n"
                        + Differences.text(rollout.changes().values())
                        + (rollout.phase().isOpen() ? table : ""),
                json);
    }

    private static Map<String, String> findings(Evidence evidence) {
        Map<String, String> findings = new TreeMap<>();
        evidence.well().forEach((node, time) -> findings.put(node, "well for " + time.toSeconds() + " s"));
        evidence.unwell().forEach((node, fault) -> findings.put(node, "unwell: " + fault));
        evidence.pending().forEach(node -> findings.put(node, "not applied yet"));
        evidence.silent().forEach(node -> findings.put(node, "silent"));
        return findings;
    }
}
