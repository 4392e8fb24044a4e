package dev.confab.cli;

import dev.confab.Author;
import dev.confab.Confab;
import dev.confab.model.Outcome;
import dev.confab.model.Pending;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "cancel",
        description = "Drops a scheduled change, or makes a temporary value permanent.",
        footer = {"", "Example:", "  confab pending cancel prod/acme/orders:checkout.limit"})
final class CancelCommand extends WriteCommand {

    @Parameters(paramLabel = "ID", description = "As pending lists it.")
    private String id = "";

    @Mixin
    private WriteOptions writeOptions = new WriteOptions();

    @Mixin
    private WaitOption wait = new WaitOption();

    @Override
    Report run(Confab confab, Author author) {
        Pending pending = confab.pending().stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new RefusedException("nothing of the id " + id + " is pending"));
        Outcome outcome = await(writeOptions.transaction(author).cancel(pending).commit());
        return wait.report(confab, program(), Written.in(pending.namespaces(), outcome));
    }
}
