package dev.confab.cli;

import dev.confab.Confab;
import dev.confab.DryRun;
import dev.confab.Rollback;
import dev.confab.RollbackPreview;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Brings a namespace, or some keys of it, back to what it was, as one new change.",
        footer = {"", "Example:", "  confab rollback prod/acme/orders --to \"30m ago\" --preview"})
final class RollbackCommand extends ClusterCommand {

    @Parameters(index = "0", paramLabel = "NAMESPACE")
    private String namespace = "";

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "KEY", description = "These keys only.")
    private List<String> keys = List.of();

    @Option(names = "--to", required = true, paramLabel = "MOMENT", description = PastMoment.SYNTAX)
    private String moment = "";

    @Option(names = "--with-rules", description = "Bring back the rules for its values too.")
    private boolean isWithRules;

    @Option(names = "--preview", description = "Show what would change and write nothing.")
    private boolean isPreview;

    @Mixin
    private Approval approval = new Approval();

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    @Override
    Report run(Confab confab) {
        confab.awaitHistory(program().timeout());
        Rollback rollback = writeOptions.on(confab.rollback());
        if (keys.isEmpty()) {
            rollback.namespace(namespace);
        } else {
            rollback.keys(namespace, keys.toArray(String[]::new));
        }
        if (isWithRules) {
            rollback.withRules();
        }
        new PastMoment(moment).choose(rollback::to, rollback::to, rollback::to);
        RollbackPreview preview = rollback.preview();
        DryRun dryRun = rollback.dryRun();
        RolloutNotices rollouts = RolloutNotices.of(confab, namespace, dryRun);
        if (isPreview) {
            return DryRunReport.of(dryRun, preview.differences()).with(rollouts);
        }
        approval.require(program(), preview.differences(), rollouts);
        return Report.of(
                confab, namespace, await(rollback.ifRevision(preview.revision()).commit()));
    }
}
