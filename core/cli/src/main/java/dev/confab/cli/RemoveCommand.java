package dev.confab.cli;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.Transaction;
import dev.confab.model.Outcome;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        description = "Removes keys, all or none; asks if there are several.",
        footer = {"", "Example:", "  confab remove prod/acme/orders checkout.old --because OPS-77"})
final class RemoveCommand extends WriteCommand {

    @Parameters(index = "0", paramLabel = "NAMESPACE")
    private String namespace = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "KEY")
    private List<String> keys = List.of();

    @Mixin
    private Approval approval = new Approval();

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    @Mixin
    private WaitOption wait = new WaitOption();

    @Override
    Report run(Confab confab, Author author) {
        approval.limitToNamedKeys();
        Outcome outcome = approval.write(
                confab,
                program(),
                () -> Plan.of(confab, namespace, change(author).dryRun()),
                revision -> change(author).ifRevision(namespace, revision).commit());
        return wait.report(confab, program(), Written.keys(namespace, keys, outcome));
    }

    private Transaction change(Author author) {
        Transaction change = writeOptions.transaction(author).onlyIfChanged();
        keys.forEach(key -> change.remove(namespace, key));
        return change;
    }
}
