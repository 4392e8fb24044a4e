package dev.confab.cli;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.DryRun;
import dev.confab.Rollback;
import dev.confab.model.Outcome;
import java.util.Collection;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = "Brings a namespace, or some keys of it, back to what it was, as one new change.",
        footer = {"", "Example:", "  confab rollback prod/acme/orders --to \"30m ago\" --preview"})
final class RollbackCommand extends WriteCommand {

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

    @Mixin
    private WaitOption wait = new WaitOption();

    @Override
    Report run(Confab confab, Author author) {
        awaitHistory(confab);
        Rollback rollback = rollback(confab, author);
        if (isPreview) {
            DryRun dryRun = rollback.dryRun();
            return withCaveat(confab, DryRunReport.of(dryRun, rollback.preview().differences()))
                    .with(RolloutNotices.of(confab, namespace, dryRun));
        }
        Outcome outcome = approval.write(
                confab,
                program(),
                () -> Plan.of(confab, namespace, rollback.ifRevision(Approval.ANY_REVISION)),
                revision -> rollback.ifRevision(revision).commit());
        Collection<String> named =
                keys.isEmpty() ? confab.map(namespace).toMap().keySet() : keys;
        return wait.report(confab, program(), Written.keys(namespace, named, outcome));
    }

    private Rollback rollback(Confab confab, Author author) {
        Rollback rollback = writeOptions.rollback(author);
        if (keys.isEmpty()) {
            rollback.namespace(namespace);
        } else {
            rollback.keys(namespace, keys.toArray(String[]::new));
        }
        if (isWithRules) {
            rollback.withRules();
        }
        return new PastMoment(moment).choose(rollback::to, rollback::to, label -> {
            Long revision = confab.map(namespace).labels().get(label); // now: it may be moved while the question waits
            return revision == null ? rollback.to(label) : rollback.to(revision);
        });
    }
}
